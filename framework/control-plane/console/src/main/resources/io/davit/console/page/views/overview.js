// An overview of the cluster or a namespace: unhealthy objects, resource usage and recent changes.
import { html } from '../ui.js';
import { permission, useAllowed } from '../api/access.js';
import { kindById, titleOf } from '../api/kinds.js';
import { useTable } from '../api/live.js';
import { hasHistory, useChanges } from '../api/time.js';
import { isShort, quantity, toneOf } from '../model/format.js';
import { Badge, Card, Heading, Quiet, SimpleTable } from '../parts/basics.js';
import { Changes } from '../parts/changes.js';
import { Usage, limitsOf } from '../parts/chart.js';
import { link, objectLink } from '../route.js';
import { t } from '../texts.js';

const MOST = 12;

/** Returns `{kind, table, troubles}`, where `troubles` are the rows whose Status or Ready column is unhealthy. It has no kind if the user cannot list it. */
function useHealth(id, namespace, at) {
  const served = kindById(id);
  const { list } = useAllowed(served ? { list: [permission('list', served, { namespace })] } : {});
  const kind = list ? served : undefined;
  const table = useTable(kind, { namespace, at, whole: id === 'nodes' });
  const [status, ready] = ['Status', 'Ready'].map(name => table.columns.findIndex(column => column.name === name));
  const troubles = table.rows.flatMap(row => {
    const word = row.cells[status] ?? '';
    const tone = toneOf(word);
    if (tone === 'bad' || tone === 'busy') return [{ kind, row, tone, text: word }];
    return word !== 'Completed' && isShort(row.cells[ready]) ? [{ kind, row, tone: 'busy', text: t.overview.ready(row.cells[ready]) }] : [];
  });
  return { kind, table, troubles, pending: served && list === undefined };
}

function Tile({ kind, table, troubles }) {
  const note = table.error ? t.overview.unreadable : troubles.length ? t.overview.unwell(troubles.length) : t.overview.well;
  return html`<a class="card tile" href=${link(['list', kind.id])}>
    <span>${titleOf(kind)}</span><strong>${table.error ? '–' : table.rows.length.toLocaleString('en')}</strong>
    ${(table.rows.length > 0 || table.error) && html`<${Badge} tone=${table.error ? '' : troubles.length ? 'busy' : 'good'}>${note}<//>`}
  </a>`;
}

function Recent({ namespace, at }) {
  const changes = useChanges({ namespace, people: true }, at);
  return html`<${Card} title=${t.overview.recent} tools=${html`<a href=${link(['timeline'])}>${t.views.timeline}</a>`}>
    <${Changes} changes=${changes} most=${6} />
  <//>`;
}

export default function Overview({ namespace, at }) {
  const nodes = useHealth('nodes', namespace, at);
  const wanted = [useHealth('pods', namespace, at), useHealth('deployments.apps', namespace, at), nodes];
  const heading = html`<${Heading} title=${t.views.overview} note=${namespace || t.allNamespaces} />`;
  if (wanted.some(each => each.pending)) return heading;
  const all = wanted.filter(each => each.kind);
  if (!all.length) return html`${heading}<${Quiet}>${t.overview.nothingListable}<//>`;
  const capacity = limitsOf(t.usage.allocatable, name => nodes.table.rows.reduce((sum, row) => sum + quantity(row.object.status?.allocatable?.[name]), 0));
  const troubles = all.flatMap(each => each.troubles).sort((one, other) => (other.tone === 'bad') - (one.tone === 'bad'));
  const rows = troubles.slice(0, MOST).map(({ kind, row, tone, text }) => [
    html`<a href=${objectLink(kind.id, row.namespace, row.name)}>${kind.kind} ${row.namespace && !namespace ? row.key : row.name}</a>`,
    html`<${Badge} tone=${tone}>${text}<//>`,
  ]);
  const unreadable = all.every(each => each.table.error) && all[0]?.table.error;
  const empty = all.some(each => each.table.loading) ? t.loading : unreadable ? unreadable.message : t.overview.nothingWrong;
  return html`${heading}
    <div class="tiles">${all.map(each => html`<${Tile} ...${each} />`)}</div>
    <div class="cards">
      <div class="column">
        <${Card} title=${t.overview.attention}>
          <${SimpleTable} label=${t.overview.attention} columns=${t.overview.columns} rows=${rows} empty=${empty} />
          ${troubles.length > MOST && html`<${Quiet}>${t.more(troubles.length - MOST)}<//>`}
        <//>
        <${Usage} path=${namespace ? `namespaces/${encodeURIComponent(namespace)}/pods` : nodes.kind ? 'nodes' : 'pods'} limits=${capacity} />
      </div>
      ${hasHistory() && html`<${Recent} namespace=${namespace} at=${at} />`}
    </div>`;
}
