// The review step before saving: a server-side dry run, and conflict resolution.
import { html, useAction, useAsync, useEffect, useState } from '../ui.js';
import { readObject } from '../api/live.js';
import { rebased, write } from '../api/write.js';
import { changesBetween, overlap, pathText, restored } from '../model/changes.js';
import { Dialog, Problem, Quiet, notify } from '../parts/basics.js';
import { Diff } from '../parts/diff.js';
import { adjust } from '../route.js';
import { t } from '../texts.js';

function Conflict({ kind, outcome: { edit, latest, theirs } }) {
  const mine = changesBetween(edit.base, edit.edited);
  const both = mine.filter(change => theirs.some(other => overlap(change, other)));
  const lastWrite = (latest.metadata.managedFields ?? []).filter(entry => entry.subresource !== 'status')
    .reduce((last, entry) => (last?.time > entry.time ? last : entry), undefined);
  return html`<p class="problem" role="alert">${t.review.conflict(lastWrite?.manager)}</p>
    <h3>${t.review.theirs}</h3><${Diff} kind=${kind} changes=${theirs} />
    <h3>${t.review.mine}</h3><${Diff} kind=${kind} changes=${mine} />
    <p>${both.length ? t.review.overlap(both.map(change => pathText(change.path)).join(', ')) : t.review.noOverlap}</p>`;
}

/** @param edit `{base, edited}`; without a base the object is created */
export function Review({ kind, edit, title, onSaved, onClose }) {
  const [outcome, setOutcome] = useState();
  const step = useAction();
  const tryOut = some => step.run(async () => setOutcome(await write(kind, some, true)));
  useEffect(() => {
    tryOut(edit);
  }, []);
  const save = () => step.run(async () => {
    const done = await write(kind, outcome.edit, false);
    if (!done.result) return setOutcome(done);
    notify(t.review.saved(`${kind.kind} ${done.result.metadata.name}`));
    return onSaved(done.result);
  });
  const changes = outcome?.result && changesBetween(outcome.edit.base ?? {}, outcome.result);
  return html`<${Dialog} title=${title} onClose=${onClose} wide>
    ${!outcome && step.busy && html`<${Quiet}>${t.loading}<//>`}
    ${outcome?.theirs && html`<${Conflict} kind=${kind} outcome=${outcome} />`}
    ${changes && html`<p role="status">${t.review.accepted}</p>
      ${outcome.warnings.map(warning => html`<p class="problem warning">${warning}</p>`)}
      <${Diff} kind=${kind} changes=${changes} />`}
    <${Problem} error=${step.error} />
    <div class="buttons">
      <button data-focus onClick=${onClose}>${t.cancel}</button>
      ${outcome?.theirs && html`<button class="primary" disabled=${step.busy} onClick=${() => tryOut(rebased(outcome.edit, outcome.latest))}>${t.review.merge}</button>`}
      ${changes?.length > 0 && html`<button class="primary" disabled=${step.busy} onClick=${save}>${t.review.save}</button>`}
    </div>
  <//>`;
}

/** Restores a past state of an object, recreating it if it was deleted. */
export function Restore({ kind, past, onClose }) {
  const current = useAsync(signal => readObject(kind, past.metadata.namespace, past.metadata.name, undefined, signal), []);
  if (current.loading) return null;
  if (current.error) return html`<${Dialog} title=${t.review.restore} onClose=${onClose}><${Problem} error=${current.error} /><//>`;
  const done = () => {
    onClose();
    adjust({ at: undefined });
  };
  return html`<${Review} kind=${kind} edit=${{ base: current.value, edited: restored(past, current.value) }} title=${t.review.restore} onSaved=${done} onClose=${onClose} />`;
}
