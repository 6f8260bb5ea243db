// The dialog that drains a node and shows the progress.
import { html, submit, useAction, useAsync, useEffect, useMemo, useState } from '../ui.js';
import { drain, lossesOf, podsToEvict } from '../api/drain.js';
import { Dialog, Problem, Quiet, SimpleTable, notify } from '../parts/basics.js';
import { t } from '../texts.js';

/** The page sends the evictions, so closing the dialog stops the drain. */
export function DrainDialog({ name, what, onClose }) {
  const planned = useAsync(signal => podsToEvict(name, signal), []);
  const [progress, setProgress] = useState();
  const draining = useAction();
  const control = useMemo(() => new AbortController(), []);
  useEffect(() => () => control.abort(), []);
  const pods = progress?.pods ?? planned.value ?? [];
  const start = fields => draining.run(async () => {
    if (!await drain(name, Object.keys(fields), control.signal, (left, refusals) => setProgress({ pods: left, refusals }))) throw new Error(t.drain.changed);
    notify(t.actions.drain.done(what));
    onClose();
  });
  const noteOn = pod => {
    if (pod.metadata.deletionTimestamp) return t.object.terminating;
    return progress?.refusals.get(pod.metadata.uid) ?? lossesOf(pod).map(loss => t.drain.losses[loss]).join(', ');
  };
  const consent = loss => html`<label class="check" key=${loss}><input type="checkbox" name=${loss} required disabled=${draining.busy} />${t.drain.accept[loss]}</label>`;
  return html`<${Dialog} title=${t.actions.drain.title(what)} onClose=${onClose} wide>
    <form class="drain" onSubmit=${submit(start)}>
      <p role="status">${draining.busy ? t.drain.waiting(pods.length) : t.actions.drain.hint}</p>
      ${planned.loading && html`<${Quiet}>${t.loading}<//>`}
      ${planned.value && html`<${SimpleTable} label=${t.rollout.pods} columns=${t.drain.columns} empty=${t.drain.none}
        rows=${pods.map(pod => [`${pod.metadata.namespace}/${pod.metadata.name}`, noteOn(pod)])} />`}
      ${[...new Set(pods.flatMap(lossesOf))].sort().map(consent)}
      <${Problem} error=${planned.error ?? draining.error} />
      <div class="buttons">
        <button type="button" data-focus onClick=${onClose}>${draining.busy ? t.drain.stop : t.cancel}</button>
        <button class="primary danger" disabled=${draining.busy || !planned.value}>${t.actions.drain.button}</button>
      </div>
    </form>
  <//>`;
}
