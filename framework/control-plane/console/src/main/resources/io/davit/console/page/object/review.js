// The review step before saving: a server-side dry run, and conflict resolution.
import { html, useAction, useAsync, useEffect, useState } from '../ui.js';
import { planRestore } from '../api/restore.js';
import { write } from '../api/write.js';
import { changesBetween, pathText } from '../model/changes.js';
import { Dialog, Problem, Quiet, notify } from '../parts/basics.js';
import { Diff } from '../parts/diff.js';
import { t } from '../texts.js';

/** @typedef {import('../api/write.js').Kind} Kind @typedef {import('../api/write.js').Edit} Edit @typedef {{manager: string, time: string, subresource?: string}} Entry */

/** @param {{kind: Kind, outcome: {edit: Edit, theirs: object[], rebased: Edit, collisions: any[][]}}} props */
function Conflict({ kind, outcome: { edit, theirs, rebased, collisions } }) {
  const mine = changesBetween(edit.base, edit.edited);
  /** @type {Entry[][]} */
  const [before, after] = [edit, rebased].map(({ base }) => base.metadata.managedFields ?? []);
  const writes = after.filter(entry => entry.subresource !== 'status' && !before.some(old => old.manager === entry.manager && old.time === entry.time));
  return html`<p class="problem" role="alert">${t.review.conflict([...new Set(writes.map(entry => entry.manager))].join(', '))}</p>
    <h3>${t.review.theirs}</h3><${Diff} kind=${kind} changes=${theirs} />
    <h3>${t.review.mine}</h3><${Diff} kind=${kind} changes=${mine} />
    <p>${t.review.overlap([...new Set(collisions.map(pathText))].join(', '))}</p>`;
}

/**
 * `edit` is `{base, edited}`; without a base the object is created. `notes` and `finish` are those of a restore.
 * @param {{kind: Kind, edit: Edit, title: string, notes?: string[], finish?: Function, onSaved: Function, onClose: Function}} props
 */
export function Review({ kind, edit, title, notes = [], finish, onSaved, onClose }) {
  const [outcome, setOutcome] = useState();
  const step = useAction();
  /** @param {Edit} some */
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
    ${outcome?.collisions && html`<${Conflict} kind=${kind} outcome=${outcome} />`}
    ${changes && html`<p role="status">${t.review.accepted}</p>
      ${outcome.warnings.map((/** @type {string} */ warning) => html`<p class="problem warning">${warning}</p>`)}
      <${Diff} kind=${kind} changes=${changes} />
      ${outcome.theirs.length > 0 && html`<h3>${t.review.kept}</h3><${Diff} kind=${kind} changes=${outcome.theirs} />`}`}
    <div class="buttons">
      <button data-focus onClick=${onClose}>${t.cancel}</button>
      ${outcome?.collisions && html`<button class="primary" disabled=${step.busy} onClick=${() => tryOut(outcome.rebased)}>${t.review.merge}</button>`}
      ${changes?.length > 0 && html`<button class="primary" disabled=${step.busy} onClick=${save}>${t.review.save}</button>`}
    </div>
  <//>`;
}

/**
 * Restores a past state of an object, recreating it if it was deleted.
 * @param {{kind: Kind, past: object, title?: string, onSaved: Function, onClose: Function}} props
 */
export function Restore({ kind, past, title = t.review.restore, onSaved, onClose }) {
  const plan = useAsync(() => planRestore(kind, past), []);
  if (plan.loading) return null;
  if (plan.error) return html`<${Dialog} title=${title} onClose=${onClose}><${Problem} error=${plan.error} /><//>`;
  return html`<${Review} kind=${kind} ...${plan.value} title=${title} onSaved=${onSaved} onClose=${onClose} />`;
}
