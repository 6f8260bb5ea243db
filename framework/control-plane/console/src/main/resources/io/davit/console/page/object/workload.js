// The progress of a rollout, and the pods or Jobs of a workload.
import { html } from '../ui.js';
import { url } from '../api/client.js';
import { kindById } from '../api/kinds.js';
import { useTable } from '../api/live.js';
import { useClock } from '../api/time.js';
import { age, quantity, selectorText } from '../model/format.js';
import { Card, Problem, Quiet, SimpleTable, emptyText } from '../parts/basics.js';
import { Usage, limitsOf } from '../parts/chart.js';
import { cellOf } from '../parts/table.js';
import { objectLink } from '../route.js';
import { t } from '../texts.js';

/**
 * @typedef {{key: string, namespace: string, name: string, created: number, cells: unknown[], object: any}} Row
 * @typedef {{columns: {name: string, priority?: number}[], rows: Row[], loading?: boolean, error?: Error & {code?: number}}} Table
 * @typedef {{kindId: string, title: string, empty: string, filter?: (row: Row) => boolean}} Listing
 */

const MAX_ROWS = 50;

/** @param {any} workload */
function countsOf({ kind, spec, status = {} }) {
  if (kind === 'DaemonSet') {
    return { wanted: status.desiredNumberScheduled ?? 0, all: status.currentNumberScheduled ?? 0, updated: status.updatedNumberScheduled ?? 0, available: status.numberAvailable ?? 0 };
  }
  return { wanted: spec.replicas, all: status.replicas ?? 0, updated: status.updatedReplicas ?? 0, available: status.availableReplicas ?? 0 };
}

/** Follows the logic of `kubectl rollout status`. @param {any} object @param {Record<string, number>} counts */
function progressOf(object, { wanted, all, updated, available }) {
  if (object.spec.paused) return t.rollout.paused;
  if ((object.status?.observedGeneration ?? 0) < object.metadata.generation) return t.rollout.unseen;
  if (object.status.conditions?.some((/** @type {any} */ each) => each.reason === 'ProgressDeadlineExceeded')) return t.rollout.stalled;
  if (updated < wanted && object.spec.updateStrategy?.type === 'OnDelete') return t.rollout.onDelete(updated, wanted);
  if (updated < wanted) return t.rollout.updating(updated, wanted);
  if (all > updated) return t.rollout.removing(all - updated);
  return available < updated ? t.rollout.starting(available, updated) : t.rollout.complete;
}

/** @param {{object: any}} props */
export function Rollout({ object }) {
  const counts = countsOf(object);
  /** @param {'updated' | 'available'} name */
  const bar = name => html`<label class="meter"><span>${t.rollout[name]}</span>
    <progress max=${counts.wanted || 1} value=${counts[name]} /><span>${counts[name]}/${counts.wanted}</span></label>`;
  return html`<${Card} title=${t.rollout.title} wide tools=${html`<code>${object.spec.template.spec.containers.map((/** @type {any} */ each) => each.image).join(', ')}</code>`}>
    <p class="verdict" role="status">${progressOf(object, counts)}</p>
    <div class="charts">${bar('updated')}${bar('available')}</div>
  <//>`;
}

/** @param {Listing & {table: Table}} props */
function Newest({ kindId, title, empty, filter = () => true, table: { columns, rows, loading, error } }) {
  const now = useClock();
  const shown = columns.map((column, index) => ({ ...column, index })).filter(column => !column.priority || column.name === 'Node');
  /** @type {(row: Row) => (column: {name: string, index: number}) => unknown} */
  const cell = row => column => {
    if (column.index === 0) return html`<a href=${objectLink(kindId, row.namespace, row.name)}>${row.name}</a>`;
    return column.name === 'Age' ? age(row.created, now) : cellOf(column, row.cells[column.index]);
  };
  const newestFirst = rows.filter(filter).sort((one, other) => other.created - one.created || one.key.localeCompare(other.key));
  return error?.code !== 403 && html`<${Card} title=${title} wide><${Problem} error=${error} />
    <${SimpleTable} label=${title} columns=${shown.map(column => column.name)} empty=${emptyText({ loading, error }, empty)}
      rows=${newestFirst.slice(0, MAX_ROWS).map(row => shown.map(cell(row)))} />
    ${newestFirst.length > MAX_ROWS && html`<${Quiet}>${t.more(newestFirst.length - MAX_ROWS)}<//>`}
  <//>`;
}

/** The newest objects of a kind that match the list options and `filter`. @param {Listing} props */
export function Related({ kindId, title, empty, filter, ...options }) {
  return html`<${Newest} ...${{ kindId, title, empty, filter }} table=${useTable(kindById(kindId), options)} />`;
}

const PODS = { kindId: 'pods', title: t.rollout.pods, empty: t.rollout.noPods };

/** @param {object} options */
export const Pods = options => html`<${Related} ...${PODS} ...${options} />`;

/** @param {any[]} pods */
export const requestsOf = pods => limitsOf(t.usage.request, (/** @type {string} */ name) =>
  pods.flatMap(pod => pod.spec.containers).reduce((sum, container) => sum + quantity(container.resources?.requests?.[name]), 0));

/** @param {Row} row */
const controllerOf = row => row.object.metadata.ownerReferences?.find((/** @type {any} */ owner) => owner.controller);

/** The pods that a workload controls, and their usage. Its selector may also match the pods of others. @param {{object: any, at?: number}} props */
export function OwnedPods({ object: { kind, metadata: { namespace, name, uid }, spec }, at }) {
  const labelSelector = selectorText(spec.selector);
  const options = { namespace, labelSelector, at, whole: true };
  /** @type {Table} */
  const pods = useTable(kindById('pods'), options);
  /** @type {Table} */
  const replicaSets = useTable(kind === 'Deployment' ? kindById('replicasets.apps') : undefined, options);
  const owners = new Set([uid, ...replicaSets.rows.filter(row => controllerOf(row)?.uid === uid).map(row => row.object.metadata.uid)]);
  // For a user who cannot list ReplicaSets, their names have to suffice.
  /** @param {Row} row */
  const isOwned = row => (replicaSets.error
    ? controllerOf(row)?.name === `${name}-${row.object.metadata.labels?.['pod-template-hash']}`
    : owners.has(controllerOf(row)?.uid));
  const loading = pods.loading || replicaSets.loading;
  const running = pods.rows.filter(isOwned).map(row => row.object).filter(pod => pod.status?.phase === 'Running');
  const except = pods.rows.filter(row => !isOwned(row)).map(row => row.name);
  return html`<${Newest} ...${PODS} filter=${isOwned} table=${{ ...pods, loading }} />
    ${!loading && html`<${Usage} path=${url(`namespaces/${namespace}/pods`, { labelSelector })} subset=${{ id: uid, except }} limits=${requestsOf(running)} />`}`;
}
