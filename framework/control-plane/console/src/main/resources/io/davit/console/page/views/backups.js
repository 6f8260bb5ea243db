import { html } from '../ui.js';
import { BackupRuns } from '../object/backups.js';
import { Heading } from '../parts/basics.js';
import { link } from '../route.js';
import { t } from '../texts.js';

const BACKUPS = 'backups.davit.io';

export default function Backups({ offer, namespace, at }) {
  return html`<${Heading} title=${t.views.backups} note=${namespace || t.allNamespaces}>
      ${offer.kinds?.some(kind => kind.id === BACKUPS) && html`<a class="button" href=${link(['list', BACKUPS])}>${t.backups.schedules}</a>`}
    <//>
    <div class="cards"><${BackupRuns} namespace=${namespace} at=${at} /></div>`;
}
