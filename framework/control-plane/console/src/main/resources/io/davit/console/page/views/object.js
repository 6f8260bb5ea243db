// One object, in tabs.
import { html, useState } from '../ui.js';
import { permission, useAllowed } from '../api/access.js';
import { toExec } from '../api/exec.js';
import { kindById, titleOf } from '../api/kinds.js';
import { useObject } from '../api/live.js';
import { hasHistory, useChanges } from '../api/time.js';
import { useKeys } from '../keys.js';
import { ActionButtons, ActionDialog, actionKeys } from '../object/actions.js';
import { Editor, useDraft } from '../object/editor.js';
import { Events } from '../object/events.js';
import { Graph } from '../object/graph.js';
import { Logs } from '../object/logs.js';
import { Restore } from '../object/review.js';
import { Shell } from '../object/shell.js';
import { Summary } from '../object/summary.js';
import { Tree } from '../object/tree.js';
import { Badge, Heading, Problem, Quiet } from '../parts/basics.js';
import { Changes, PeopleOnly } from '../parts/changes.js';
import { adjust, go, link, objectLink } from '../route.js';
import { t } from '../texts.js';

/** All retained revisions, including those after the displayed one. */
function History({ kind, namespace, name }) {
  const [people, setPeople] = useState(false);
  const changes = useChanges({ resource: kind.id, namespace, name, people });
  return html`<div class="card"><${PeopleOnly} on=${people} onChange=${setPeople} /><${Changes} changes=${changes} empty=${t.object.noHistory} /></div>`;
}

const TABS = { summary: Summary, tree: Tree, yaml: Editor, events: Events, graph: Graph, history: History, logs: Logs, shell: Shell };

function tabsOf(kind) {
  return ['summary', 'tree', 'yaml', 'events', 'graph', ...(hasHistory() ? ['history'] : []), ...(kind.id === 'pods' ? ['logs', 'shell'] : [])];
}

/** Restoring patches the object, or creates it if it was deleted. */
function RestoreButton({ kind, namespace, name, ...button }) {
  const allowed = useAllowed({ patch: [permission('patch', kind, { namespace, name })], create: [permission('create', kind, { namespace })] });
  return (allowed.patch || allowed.create) && html`<button class="primary" ...${button}>${t.review.restore}</button>`;
}

export default function ObjectView({ kind, parts: [, , scope = '', name = '', wanted], params, at }) {
  const namespace = scope === '-' ? '' : scope;
  const { object, at: objectAt, loading, error } = useObject(kind, namespace, name, at);
  const [action, setAction] = useState();
  const tabs = tabsOf(kind);
  const isMissing = !object && !loading && !error;
  // unsaved text outlives its object
  const [draft] = useDraft(kind, { namespace, name });
  const orphan = !object && !at && !loading && draft?.base;
  const tab = orphan ? 'yaml' : tabs.includes(wanted) ? wanted : 'summary';
  const restricted = {
    list: [permission('list', kind, { namespace })],
    events: kindById('events') ? [permission('list', kindById('events'), { namespace })] : [],
    ...(kind.id === 'pods' && { logs: [permission('get', kind, { namespace, name, subresource: 'log' })], shell: toExec(kind, { namespace, name }) }),
  };
  const allowed = useAllowed(restricted);
  const offered = tabs.filter(each => each === tab || !restricted[each] || allowed[each]);
  const tabLink = (other, more) => objectLink(kind.id, namespace, name, other, more);
  useKeys({ ...actionKeys(kind, at, { show: (other, more) => go(tabLink(other, more)), act: other => object && setAction(other) }), Escape: () => go(link(['list', kind.id])) });
  const listLink = (text, query) => (allowed.list ? html`<a href=${link(['list', kind.id], query)}>${text}</a>` : text);
  const above = html`${listLink(titleOf(kind))}${namespace && html` / ${listLink(namespace, { ns: namespace })}`}`;
  const close = () => setAction();
  const showRestored = () => {
    close();
    adjust({ at: undefined });
  };
  return html`
    <${Heading} title=${name} above=${above} note=${object?.metadata?.deletionTimestamp && html`<${Badge} tone="busy">${t.object.terminating}<//>`}>
      ${object && !at && html`<${ActionButtons} kind=${kind} object=${object} onChosen=${setAction} />`}
      ${object && at && kind.verbs.includes('patch') && html`<${RestoreButton} kind=${kind} namespace=${namespace} name=${name}
        disabled=${objectAt !== at} onClick=${() => setAction('restore')} />`}
    <//>
    <${Problem} error=${error} />
    ${isMissing && orphan && html`<p class="problem warning" role="alert">${t.editor.deleted(kind.kind)}</p>`}
    ${isMissing && !orphan && html`<p class="verdict">${at ? t.object.missingThen(kind.kind) : t.object.missing(kind.kind)}</p>
      ${hasHistory() && html`<${History} kind=${kind} namespace=${namespace} name=${name} />`}`}
    ${loading && html`<${Quiet}>${t.loading}<//>`}
    ${object && html`
      <nav class="tabs" aria-label=${t.object.tabsLabel}>
        ${offered.map(each => html`<a href=${tabLink(each)} aria-current=${each === tab ? 'page' : undefined}>${t.object.tabs[each]}</a>`)}
      </nav>`}
    ${(object || orphan) && html`<${TABS[tab]} key=${tab} kind=${kind} object=${object ?? orphan} isDeleted=${!object} namespace=${namespace} name=${name}
      at=${objectAt} focus=${params.edit} />`}
    ${action === 'restore'
      ? object && html`<${Restore} kind=${kind} past=${object} onSaved=${showRestored} onClose=${close} />`
      : action && object && html`<${ActionDialog} kind=${kind} action=${action} namespace=${namespace} name=${name} uid=${object.metadata.uid} onClose=${close} />`}`;
}
