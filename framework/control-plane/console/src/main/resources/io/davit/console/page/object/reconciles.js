// The reconciles of a resource. An operator written with Davit records them as Events while the resource has an annotation.
import { html, useAction } from '../ui.js';
import { permission, useAllowed } from '../api/access.js';
import { pathOfObject } from '../api/kinds.js';
import { patch } from '../api/write.js';
import { clock } from '../model/format.js';
import { Card, Facts, Problem, Quiet, emptyText } from '../parts/basics.js';
import { t } from '../texts.js';
import { lastSeen, useEvents } from './events.js';

const ANNOTATION = 'davit.io/explain';

/** Lines such as `Trigger: ConfigMap default/hello changed`. */
const factsOf = (message = '') => message.split('\n').map(line => /^([A-Z][a-z ]+): (.*)$/.exec(line)?.slice(1) ?? ['', line]);

export function Reconciles({ kind, object, at }) {
  const { events, loading, error } = useEvents(object, at, 'Reconciled');
  const switching = useAction();
  const { allowed } = useAllowed({ allowed: [permission('patch', kind, object.metadata)] });
  const isOn = object.metadata.annotations?.[ANNOTATION] === 'true';
  const toggle = () => switching.run(() => patch(pathOfObject(kind, object), { metadata: { annotations: { [ANNOTATION]: isOn ? null : 'true' } } }));
  const entry = event => html`<li key=${event.metadata.uid}>
    <div class="when"><time>${clock(lastSeen(event))}</time><span class="quiet">${event.count > 1 && t.reconciles.times(event.count)}</span></div>
    <${Facts} facts=${factsOf(event.message)} />
  </li>`;
  return error?.code !== 403 && html`<${Card} title=${t.reconciles.title} wide
    tools=${!at && allowed && html`<button disabled=${switching.busy} onClick=${toggle}>${isOn ? t.reconciles.stop : t.reconciles.record}</button>`}>
    <${Problem} error=${error ?? switching.error} />
    ${events.length ? html`<ol class="timeline">${events.map(entry)}</ol>` : html`<${Quiet}>${emptyText({ loading, error }, isOn ? t.reconciles.waiting : t.reconciles.off)}<//>`}
  <//>`;
}
