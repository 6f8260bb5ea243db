// A list of revisions: who changed what, and when.
import { html, useAction, useAsync, useState } from '../ui.js';
import { kindById } from '../api/kinds.js';
import { readObject } from '../api/live.js';
import { changesBetween } from '../model/changes.js';
import { clock } from '../model/format.js';
import { objectLink } from '../route.js';
import { t } from '../texts.js';
import { Badge, Loaded, Problem, Quiet, Reference, emptyText } from './basics.js';
import { Diff } from './diff.js';

export const VERB_TONES = { created: 'good', deleted: 'bad', terminating: 'bad', changed: 'info' };

/** Omits the field manager for controllers, where it adds nothing to the user name. */
export function authorOf({ user, manager }) {
  return user?.startsWith('system:') ? t.changes.author(user.replace(/^system:serviceaccount:/, '')) : t.changes.author(user, manager);
}

export function PeopleOnly({ on, onChange }) {
  return html`<label class="check"><input type="checkbox" checked=${Boolean(on)} onChange=${event => onChange(event.target.checked)} />${t.changes.people}</label>`;
}

/** The diff of an object between two revisions. */
export function PastDiff({ kind, namespace, name, from, to }) {
  const states = useAsync(signal => Promise.all([from, to].map(at => readObject(kind, namespace, name, at, signal))), [from, to]);
  const show = ([before, after]) => html`<${Diff} kind=${kind} changes=${changesBetween(before ?? {}, after ?? {})} />`;
  return html`<${Loaded} state=${states} show=${show} />`;
}

function EventEntry({ event, namespace }) {
  return html`<div>
    <p><${Badge} tone=${event.type === 'Warning' ? 'busy' : ''}>${event.reason}<//> <${Reference} to=${event.involvedObject ?? {}} namespace=${namespace} /></p>
    <p class="quiet message">${event.message}</p>
  </div>`;
}

function ChangeEntry({ item, brief }) {
  const [open, setOpen] = useState(false);
  const { resource, namespace, name, revision, verb, fields = [] } = item;
  const kind = kindById(resource);
  const stateAt = at => objectLink(resource, namespace, name, '', { at });
  return html`<div>
    <p><${Badge} tone=${VERB_TONES[verb]}>${t.changes.verbs[verb]}<//> <a href=${stateAt(verb === 'deleted' ? revision - 1 : revision)}>
      ${kind?.kind ?? resource} ${namespace && `${namespace}/`}${name}</a> <span class="quiet">${authorOf(item)}</span></p>
    ${!open && fields.slice(0, brief ? 1 : undefined).map(line => html`<p class="field">${line.replace(/^\./, '')}</p>`)}
    ${open && html`<${PastDiff} kind=${kind} namespace=${namespace} name=${name} from=${revision - 1} to=${revision} />`}
    ${!brief && kind && html`<p class="links">
      <button class="link" aria-expanded=${open} onClick=${() => setOpen(!open)}>${t.changes.diff(item.moreFields)}</button>
      ${verb !== 'created' && html`<a href=${stateAt(revision - 1)}>${t.changes.before}</a>`}
    </p>`}
  </div>`;
}

/** @param changes a result of useChanges */
export function Changes({ changes, most, empty = t.changes.none }) {
  const more = useAction();
  const entry = item => html`<li key=${item.revision}>
    <div class="when"><time datetime=${item.time}>${clock(item.time)}</time><span class="quiet">${t.changes.revision(item.revision)}</span></div>
    ${item.event ? html`<${EventEntry} event=${item.event} namespace=${item.namespace} />` : html`<${ChangeEntry} item=${item} brief=${most} />`}
  </li>`;
  return html`<${Problem} error=${changes.error ?? more.error} />
    ${changes.items.length
      ? html`<ol class="timeline">${changes.items.slice(0, most).map(entry)}</ol>`
      : html`<${Quiet}>${emptyText(changes, changes.older ? t.changes.noneLately : empty)}<//>`}
    ${changes.older && !most && html`<button disabled=${more.busy} onClick=${() => more.run(changes.older)}>${t.changes.older}</button>`}`;
}
