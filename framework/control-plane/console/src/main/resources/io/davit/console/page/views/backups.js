import { html } from '../ui.js';
import { BackupRuns } from '../object/backups.js';
import { Heading } from '../parts/basics.js';
import { link } from '../route.js';
import { t } from '../texts.js';

export default function Backups({ namespace, at }) {
  return html`<${Heading} title=${t.views.backups} note=${namespace || t.allNamespaces}>
      <a class="button" href=${link(['list', 'backups.davit.io'])}>${t.backups.schedules}</a>
    <//>
    <div class="cards"><${BackupRuns} namespace=${namespace} at=${at} /></div>`;
}
