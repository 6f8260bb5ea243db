// The review step before saving: a server-side dry run, and conflict resolution.
import { html, useAction, useAsync, useEffect, useState } from '../ui.js';
import { planRestore } from '../api/restore.js';
import { write } from '../api/write.js';
import { changesBetween, pathText } from '../model/changes.js';
import { Dialog, Problem, Quiet, notify } from '../parts/basics.js';
import { Diff } from '../parts/diff.js';
import { t } from '../texts.js';

function Conflict({ kind, outcome: { edit, theirs, rebased, collisions } }) {
  const mine = changesBetween(edit.base, edit.edited);
  const lastWrite = (rebased.base.metadata.managedFields ?? []).filter(entry => entry.subresource !== 'status')
    .reduce((last, entry) => (last?.time > entry.time ? last : entry), undefined);
  return html`<p class="problem" role="alert">${t.review.conflict(lastWrite?.manager)}</p>
    <h3>${t.review.theirs}</h3><${Diff} kind=${kind} changes=${theirs} />
    <h3>${t.review.mine}</h3><${Diff} kind=${kind} changes=${mine} />
    <p>${collisions.length ? t.review.overlap([...new Set(collisions.map(pathText))].join(', ')) : t.review.noOverlap}</p>`;
}

/** `edit` is `{base, edited}`; without a base the object is created. `notes` and `finish` are those of a restore. */
export function Review({ kind, edit, title, notes = [], finish, onSaved, onClose }) {
  const [outcome, setOutcome] = useState();
  const step = useAction();
  const tryOut = some => step.run(async () => setOutcome(await write(kind, some, true)));
  useEffect(() => {
    tryOut(edit);
  }, []);
  const save = () => step.run(async () => {
    const done = await write(kind, outcome.edit, false);
    if (!done.result) return setOutcome(done);
    setOutcome();
    await finish?.(done.result);
    notify(t.review.saved(`${kind.kind} ${done.result.metadata.name}`));
    return onSaved(done.result);
  });
  const changes = outcome?.result && changesBetween(outcome.edit.base ?? {}, outcome.result);
  return html`<${Dialog} title=${title} onClose=${onClose} wide>
    <${Problem} error=${step.error} />
    ${notes.length > 0 && html`<ul class="problem warning notes">${notes.map(note => html`<li>${note}</li>`)}</ul>`}
    ${!outcome && step.busy && html`<${Quiet}>${t.loading}<//>`}
    ${outcome?.theirs && html`<${Conflict} kind=${kind} outcome=${outcome} />`}
    ${changes && html`<p role="status">${t.review.accepted}</p>
      ${outcome.warnings.map(warning => html`<p class="problem warning">${warning}</p>`)}
      <${Diff} kind=${kind} changes=${changes} />`}
    <div class="buttons">
      <button data-focus onClick=${onClose}>${t.cancel}</button>
      ${outcome?.theirs && html`<button class="primary" disabled=${step.busy} onClick=${() => tryOut(outcome.rebased)}>${t.review.merge}</button>`}
      ${changes?.length > 0 && html`<button class="primary" disabled=${step.busy} onClick=${save}>${t.review.save}</button>`}
    </div>
  <//>`;
}

/** Restores a past state of an object, recreating it if it was deleted. */
export function Restore({ kind, past, title = t.review.restore, onSaved, onClose }) {
  const plan = useAsync(() => planRestore(kind, past), []);
  if (plan.loading) return null;
  if (plan.error) return html`<${Dialog} title=${title} onClose=${onClose}><${Problem} error=${plan.error} /><//>`;
  return html`<${Review} kind=${kind} ...${plan.value} title=${title} onSaved=${onSaved} onClose=${onClose} />`;
}
