// The changes in a namespace, newest first.
import { html } from '../ui.js';
import { useChanges } from '../api/time.js';
import { Heading } from '../parts/basics.js';
import { Changes, PeopleOnly } from '../parts/changes.js';
import { adjust } from '../route.js';
import { t } from '../texts.js';

export default function Timeline({ namespace, at, params }) {
  const changes = useChanges({ namespace, people: params.people }, at);
  return html`<${Heading} title=${t.views.timeline} note=${namespace || t.allNamespaces}><${PeopleOnly} on=${params.people} onChange=${people => adjust({ people })} /><//>
    <div class="card"><${Changes} changes=${changes} /></div>`;
}
