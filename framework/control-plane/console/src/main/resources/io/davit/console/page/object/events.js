// The Events about an object.
import { html } from '../ui.js';
import { kindById } from '../api/kinds.js';
import { useTable } from '../api/live.js';
import { clock } from '../model/format.js';
import { Badge, Problem, SimpleTable, emptyText } from '../parts/basics.js';
import { t } from '../texts.js';

export const lastSeen = event => event.series?.lastObservedTime ?? event.lastTimestamp ?? event.eventTime ?? event.metadata.creationTimestamp;

/** Returns `{events, loading, error}`, newest first. The kubelet references a node by its name instead of its UID. */
export function useEvents(object, at, reason) {
  const { namespace = '', uid, name } = object.metadata;
  const about = object.kind === 'Node' ? `involvedObject.kind=Node,involvedObject.name=${name}` : `involvedObject.uid=${uid}`;
  const table = useTable(kindById('events'), { namespace, at, whole: true, fieldSelector: reason ? `${about},reason=${reason}` : about });
  const newestFirst = (one, other) => Date.parse(lastSeen(other)) - Date.parse(lastSeen(one)) || other.metadata.resourceVersion - one.metadata.resourceVersion;
  return { ...table, events: table.rows.map(row => row.object).sort(newestFirst) };
}

export function Events({ object, at }) {
  const { events, loading, error } = useEvents(object, at);
  const row = event => [
    clock(lastSeen(event)),
    html`<${Badge} tone=${event.type === 'Warning' ? 'bad' : ''}>${event.reason}<//>`,
    html`<span class="message">${event.message}</span>`,
    event.series?.count ?? event.count ?? 1,
    event.reportingComponent || event.source?.component,
  ];
  return html`<div class="card"><${Problem} error=${error} />
    <${SimpleTable} label=${t.object.tabs.events} columns=${t.events.columns} rows=${events.map(row)} stacks empty=${emptyText({ loading, error }, t.events.none)} />
  </div>`;
}
