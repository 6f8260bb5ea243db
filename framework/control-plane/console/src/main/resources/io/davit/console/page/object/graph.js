// Owners and dependents, from left to right.
import { html, isTransient, useAsync, useRef } from '../ui.js';
import { listable } from '../api/access.js';
import { TABLE, asTable, eachAtOnce, pages } from '../api/client.js';
import { kindOf, pathOf, storedKinds } from '../api/kinds.js';
import { readObject } from '../api/live.js';
import { Card, Loaded, Quiet, SimpleTable } from '../parts/basics.js';
import { cellOf } from '../parts/table.js';
import { objectLink } from '../route.js';
import { t } from '../texts.js';

const MAX_DEPENDENTS = 40;
const MAX_LEVELS = 8;

/** Between the scans of all kinds, only these and the kinds that had dependents are refreshed. */
const USUAL_DEPENDENTS = ['pods', 'replicasets.apps', 'jobs.batch'];
const REFRESHES_PER_SCAN = 4;
const SCAN_EVERY = 15_000;

const nodeOf = (kind, { uid, name, namespace }) => ({ kind, uid, name, namespace });

/** Finds the root owners, and the children of each UID on the way to them. */
async function climb(kind, metadata, at, signal, found = { roots: [], below: new Map() }, level = 0) {
  const node = nodeOf(kind, metadata);
  let owned = false;
  for (const reference of level < MAX_LEVELS ? metadata.ownerReferences ?? [] : []) {
    const ownerKind = kindOf(reference);
    const owner = ownerKind && await readObject(ownerKind, metadata.namespace, reference.name, at, signal).catch(() => undefined);
    if (owner?.metadata.uid !== reference.uid) continue;
    owned = true;
    const known = found.below.has(reference.uid);
    found.below.set(reference.uid, [...(found.below.get(reference.uid) ?? []), node]);
    if (!known) await climb(ownerKind, owner.metadata, at, signal, found, level + 1);
  }
  if (!owned) found.roots.push(node);
  return found;
}

/** Lists the owned objects of some kinds, indexed by owner UID. */
async function ownedObjects(kinds, namespace, at, signal) {
  const byOwner = new Map();
  await eachAtOnce(await listable(kinds.filter(kind => kind.namespaced || !namespace), namespace), async kind => {
    try {
      for await (const page of pages(pathOf(kind, namespace), { at, accept: TABLE, signal })) {
        const table = asTable(page);
        const states = table.columnDefinitions.flatMap((column, index) => (['Status', 'Ready'].includes(column.name) ? [{ column, index }] : []));
        for (const { cells, object: { metadata } } of table.rows ?? []) {
          const node = { ...nodeOf(kind, metadata), states: states.map(({ column, index }) => [column, cells[index]]) };
          for (const { uid } of metadata.ownerReferences ?? []) {
            if (!byOwner.has(uid)) byOwner.set(uid, []);
            byOwner.get(uid).push(node);
          }
        }
      }
    } catch (error) {
      // an extension API server may be down on its own
      if (isTransient(error) && !kind.group) throw error;
    }
  });
  return byOwner;
}

const stateOf = ([column, cell]) => html`<span>${column.name === 'Ready' && `${t.graph.ready} `}${cellOf(column, cell)}</span>`;

function Node({ node, below, current, above }) {
  const dependents = above.includes(node.uid) ? [] : below(node.uid);
  return html`<li>
    <a class="node" href=${objectLink(node.kind.id, node.namespace, node.name, 'graph')} aria-current=${node.uid === current ? 'true' : undefined}>
      <span class="quiet">${node.kind.kind}</span><strong>${node.name}</strong><span class="states">${node.states?.map(stateOf)}</span></a>
    ${dependents.length > 0 && html`<ul>
      ${dependents.slice(0, MAX_DEPENDENTS).map(each => html`<${Node} key=${each.uid} node=${each} below=${below} current=${current} above=${[...above, node.uid]} />`)}
      ${dependents.length > MAX_DEPENDENTS && html`<li><span class="node">${t.more(dependents.length - MAX_DEPENDENTS)}</span></li>`}
    </ul>`}
  </li>`;
}

/** The objects that a resource owns directly. They are listed again when `version` changes. */
export function Dependents({ object: { metadata: { namespace, uid } }, version, at }) {
  const owned = useAsync(signal => ownedObjects(storedKinds(), namespace, at, signal), [uid, version, at], at ? 0 : SCAN_EVERY);
  const row = node => [
    html`<a href=${objectLink(node.kind.id, node.namespace, node.name)}>${node.kind.kind} ${node.name}</a>`,
    html`<span class="states">${node.states.map(stateOf)}</span>`,
  ];
  const show = byOwner => {
    const nodes = (byOwner.get(uid) ?? []).toSorted((one, other) => one.kind.kind.localeCompare(other.kind.kind));
    return html`<${SimpleTable} label=${t.graph.dependents} columns=${t.overview.columns} rows=${nodes.slice(0, MAX_DEPENDENTS).map(row)} empty=${t.graph.noDependents} stacks />
      ${nodes.length > MAX_DEPENDENTS && html`<${Quiet}>${t.more(nodes.length - MAX_DEPENDENTS)}<//>`}`;
  };
  return html`<${Card} title=${t.graph.dependents}><${Loaded} state=${owned} show=${show} /><//>`;
}

export function Graph({ kind, object: { metadata }, at }) {
  const worthReading = useRef();
  const refreshes = useRef(1);
  const graph = useAsync(async signal => {
    const scans = at || !worthReading.current || refreshes.current++ % REFRESHES_PER_SCAN === 0;
    const kinds = storedKinds().filter(each => scans || worthReading.current.has(each.id));
    const [chains, owned] = await Promise.all([climb(kind, metadata, at, signal), ownedObjects(kinds, metadata.namespace, at, signal)]);
    signal.throwIfAborted();
    worthReading.current = new Set([...USUAL_DEPENDENTS, ...[...owned.values()].flat().map(node => node.kind.id)]);
    const isCurrent = node => node.uid === metadata.uid;
    const below = uid => (owned.get(uid) ?? chains.below.get(uid) ?? []).toSorted((one, other) => isCurrent(other) - isCurrent(one) || one.name.localeCompare(other.name));
    return { roots: chains.roots.length ? chains.roots : [nodeOf(kind, metadata)], below };
  }, [metadata.uid, at], at ? 0 : 3000);
  const show = ({ roots, below }) => html`
    <ul class="graph">${roots.map(root => html`<${Node} key=${root.uid} node=${root} below=${below} current=${metadata.uid} above=${[]} />`)}</ul>
    ${roots[0].uid === metadata.uid && !below(metadata.uid).length && html`<${Quiet}>${t.graph.alone}<//>`}`;
  return html`<div class="card scroll"><${Loaded} state=${graph} show=${show} /></div>`;
}
