// An overview of the cluster or a namespace: unhealthy objects, resource usage and recent changes.
import { html, isTransient, pause, useState, useTask } from '../ui.js';
import { isAllowed, permission, useAllowed } from '../api/access.js';
import { eachAtOnce, pages } from '../api/client.js';
import { isCustom, kindById, kinds, pathOf, titleOf } from '../api/kinds.js';
import { useTable } from '../api/live.js';
import { hasHistory, useChanges } from '../api/time.js';
import { healthOf, isShort, quantity, toneOf } from '../model/format.js';
import { Badge, Card, Heading, Quiet, SimpleTable } from '../parts/basics.js';
import { Changes } from '../parts/changes.js';
import { Usage, limitsOf } from '../parts/chart.js';
import { link, objectLink } from '../route.js';
import { t } from '../texts.js';

/**
 * @typedef {import('../api/kinds.js').Kind} Kind
 * @typedef {{kind: Kind, row: {namespace?: string, name: string}, tone?: string, text?: string, message?: string}} Trouble
 * @typedef {{kind: Kind, count: number, healthy: number, troubles: Trouble[], loading?: boolean, error?: Error}} Health
 */

const MOST = 12;
const POLL_EVERY = 3000;

/** The pause after a poll is at least this many times its duration, which limits the load on a large cluster. */
const REST_FACTOR = 5;

/** @param {string} [tone] */
const isTrouble = tone => tone === 'bad' || tone === 'busy';

/**
 * Returns the health of a built-in kind, judged by the Status and Ready columns. It has no kind if the user cannot list it.
 * @param {string} id @param {string} namespace @param {number} [at]
 */
function useHealth(id, namespace, at) {
  const served = kindById(id);
  const { list } = useAllowed(served ? { list: [permission('list', served, { namespace })] } : {});
  const kind = list ? served : undefined;
  /** @type {{columns: {name: string}[], rows: any[], loading?: boolean, error?: Error}} */
  const table = useTable(kind, { namespace, at, whole: id === 'nodes' });
  const [status, ready] = ['Status', 'Ready'].map(name => table.columns.findIndex(column => column.name === name));
  const troubles = table.rows.flatMap(row => {
    const word = row.cells[status] ?? '';
    const tone = toneOf(word);
    if (isTrouble(tone)) return [{ kind, row, tone, text: word }];
    return word !== 'Completed' && isShort(row.cells[ready]) ? [{ kind, row, tone: 'busy', text: t.overview.ready(row.cells[ready]) }] : [];
  });
  const loading = !table.error && (table.loading || !table.columns.length);
  return { ...table, loading, kind, count: table.rows.length, healthy: table.rows.length - troubles.length, troubles, pending: served && list === undefined };
}

/**
 * The same for a custom kind, judged by its conditions.
 * @type {(kind: Kind, namespace: string, at: number | undefined, signal: AbortSignal) => Promise<Health>}
 */
async function readHealth(kind, namespace, at, signal) {
  /** @type {Health} */
  const health = { kind, count: 0, healthy: 0, troubles: [] };
  for await (const page of pages(pathOf(kind, namespace), { at, signal })) {
    for (const object of page.items) {
      const state = healthOf(object);
      health.count++;
      if (state.tone === 'good') health.healthy++;
      if (isTrouble(state.tone)) health.troubles.push({ kind, row: { namespace: object.metadata.namespace, name: object.metadata.name }, ...state });
    }
  }
  return health;
}

/**
 * Returns the health of the custom kinds that the user can list; undefined at first. They are polled, because there can be too many for a watch each.
 * @type {(namespace: string, at?: number) => Health[] | undefined}
 */
function useCustomHealth(namespace, at) {
  const custom = kinds.use().filter(isCustom);
  const [all, setAll] = useState();
  useTask(async (/** @type {AbortSignal} */ signal) => {
    const found = new Map();
    do {
      const start = performance.now();
      found.clear();
      await eachAtOnce(custom, async (/** @type {Kind} */ kind) => {
        if (await isAllowed(permission('list', kind, { namespace }))) found.set(kind, await readHealth(kind, namespace, at, signal).catch(error => ({ kind, troubles: [], error })));
      });
      if (!signal.aborted) setAll(custom.flatMap(kind => found.get(kind) ?? []));
      await pause(Math.max(POLL_EVERY, REST_FACTOR * (performance.now() - start)), signal);
      while (document.hidden && !signal.aborted) await pause(POLL_EVERY, signal);
    } while ((!at || [...found.values()].some(each => isTransient(each.error))) && !signal.aborted);
  }, [custom.map(kind => kind.base + kind.plural).join(), at]);
  return all;
}

/** @param {Health} health */
function Tile({ kind, count, healthy, troubles, loading, error }) {
  const [tone, note] = error ? ['', t.overview.unreadable] : troubles.length ? ['busy', t.overview.unwell(troubles.length)] : ['good', !loading && count > 0 && healthy === count && t.overview.well];
  return html`<a class="card tile" href=${link(['list', kind.id])}>
    <span>${titleOf(kind)}</span><strong>${error ? '–' : loading ? '…' : count.toLocaleString('en')}</strong>
    ${note && html`<${Badge} tone=${tone}>${note}<//>`}
  </a>`;
}

/** @param {{namespace: string, at?: number}} props */
function Recent({ namespace, at }) {
  const changes = useChanges({ namespace, people: true }, at);
  return html`<${Card} title=${t.overview.recent} tools=${html`<a href=${link(['timeline'])}>${t.views.timeline}</a>`}>
    <${Changes} changes=${changes} most=${6} />
  <//>`;
}

/** @param {{offer: {kinds?: Kind[]}, namespace: string, at?: number}} props */
export default function Overview({ offer, namespace, at }) {
  const nodes = useHealth('nodes', namespace, at);
  const wanted = [useHealth('pods', namespace, at), useHealth('deployments.apps', namespace, at), nodes];
  const custom = useCustomHealth(namespace, at);
  const heading = html`<${Heading} title=${t.views.overview} note=${namespace || t.allNamespaces} />`;
  if (wanted.some(each => each.pending)) return heading;
  const builtIn = /** @type {Health[]} */ (wanted.filter(each => each.kind));
  // an empty custom kind only gets a tile where there is nothing else to start from
  const all = [...builtIn, ...(custom ?? []).filter(each => each.count !== 0 || !builtIn.length)];
  if (!all.length) {
    const hint = offer.kinds?.some(kind => kind.namespaced) ? t.overview.selectKind : t.overview.noAccess(namespace);
    return html`${heading}<p class="verdict">${custom && offer.kinds ? hint : t.loading}</p>`;
  }
  const capacity = limitsOf(t.usage.allocatable, (/** @type {string} */ name) => nodes.rows.reduce((sum, row) => sum + quantity(row.object.status?.allocatable?.[name]), 0));
  const troubles = all.flatMap(each => each.troubles).sort((one, other) => Number(other.tone === 'bad') - Number(one.tone === 'bad'));
  const rows = troubles.slice(0, MOST).map(({ kind, row, tone, text, message }) => [
    html`<a href=${objectLink(kind.id, row.namespace, row.name)}>${kind.kind} ${row.namespace && !namespace ? `${row.namespace}/` : ''}${row.name}</a>`,
    html`<${Badge} tone=${tone}>${text}<//> <span class="quiet">${message}</span>`,
  ]);
  const unreadable = all.find(each => each.error)?.error;
  const empty = !custom || all.some(each => each.loading) ? t.loading : unreadable ? unreadable.message : t.overview.nothingWrong;
  return html`${heading}
    <div class="tiles">${all.map(each => html`<${Tile} ...${each} />`)}</div>
    <div class="cards">
      <div class="column">
        <${Card} title=${t.overview.attention}>
          <${SimpleTable} label=${t.overview.attention} columns=${t.overview.columns} rows=${rows} empty=${empty} stacks />
          ${troubles.length > MOST && html`<${Quiet}>${t.more(troubles.length - MOST)}<//>`}
        <//>
        ${kindById('pods') && html`<${Usage} path=${namespace ? `namespaces/${encodeURIComponent(namespace)}/pods` : nodes.kind ? 'nodes' : 'pods'} limits=${capacity} />`}
      </div>
      ${hasHistory() && html`<${Recent} namespace=${namespace} at=${at} />`}
    </div>`;
}
