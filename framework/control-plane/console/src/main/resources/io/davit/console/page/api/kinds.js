// The server's kinds, from API discovery.
import { shared } from '../ui.js';
import { t } from '../texts.js';
import { eachAtOnce, json } from './client.js';

const AGGREGATED = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,application/json';

const LEGACY_EVERY = 30_000;
let notBefore = 0;

/** @typedef {{id: string, base: string, group: string, plural: string, kind: string, namespaced: boolean}} Kind */

/** Each kind in its preferred version, with an `id` such as `deployments.apps`. @type {{get(): Kind[], set(all: Kind[]): void, use(): Kind[]}} */
export const kinds = shared([]);

function describe(group, version, { plural, kind, namespaced, verbs = [], shortNames = [], subresources }) {
  return {
    id: group ? `${plural}.${group}` : plural,
    apiVersion: group ? `${group}/${version}` : version,
    base: group ? `/apis/${group}/${version}` : `/api/${version}`,
    group, version, plural, kind, namespaced, verbs, shortNames, subresources,
  };
}

function fromAggregated(document) {
  return document.items.flatMap(group => (group.versions ?? []).flatMap(({ version, resources = [] }) =>
    resources.map(each => describe(group.metadata?.name ?? '', version, {
      ...each,
      plural: each.resource,
      kind: each.responseKind?.kind,
      namespaced: each.scope === 'Namespaced',
      subresources: (each.subresources ?? []).map(sub => sub.subresource),
    }))));
}

/** Before Kubernetes 1.30, discovery needs one request per group, so it is repeated less often. */
async function fromLegacy(document) {
  notBefore = Date.now() + LEGACY_EVERY;
  const versions = document.groups?.map(group => [group.name, group.preferredVersion.version]) ?? [['', 'v1']];
  const found = [];
  await eachAtOnce(versions, async ([group, version]) => {
    const { resources = [] } = await json(group ? `/apis/${group}/${version}` : '/api/v1').catch(() => ({}));
    const below = name => resources.filter(each => each.name.startsWith(`${name}/`)).map(each => each.name.split('/')[1]);
    found.push(...resources.filter(each => !each.name.includes('/'))
      .map(each => describe(group, version, { ...each, plural: each.name, subresources: below(each.name) })));
  });
  return found;
}

export async function discover() {
  if (Date.now() < notBefore && kinds.get().length) return;
  const read = async path => {
    const document = await json(path, { accept: AGGREGATED });
    return document.kind === 'APIGroupDiscoveryList' ? fromAggregated(document) : fromLegacy(document);
  };
  const all = (await Promise.all([read('/api'), read('/apis')])).flat().filter(kind => kind.kind && kind.verbs.includes('list'));
  const preferred = all.filter(kind => all.find(other => other.id === kind.id) === kind);
  if (JSON.stringify(preferred) !== JSON.stringify(kinds.get())) kinds.set(preferred);
}

/** Some CRDs also have a group below k8s.io, such as those of the Gateway API. */
const BUILT_IN_GROUP = new RegExp('^[^.]*$|^(admissionregistration|apiextensions|apiregistration|authentication|(rbac.)?authorization|certificates|coordination'
  + '|discovery|events|networking|node|resource|scheduling|storage|storagemigration|.*apiserver|.*metrics).k8s.io$');

export const isCustom = kind => !BUILT_IN_GROUP.test(kind.group);

export const kindById = id => kinds.get().find(kind => kind.id === id);

/** The kind of an object, or of a reference to one. */
export function kindOf({ apiVersion = 'v1', kind }) {
  const group = String(apiVersion).includes('/') ? apiVersion.split('/')[0] : '';
  return kinds.get().find(each => each.group === group && each.kind === kind);
}

/** Persisted kinds, excluding Events and kinds that are views of other kinds. */
export const storedKinds = () => kinds.get().filter(kind => kind.verbs.includes('watch') && kind.plural !== 'events');

/** Names can come from the URL. An empty name or a dot segment would address a collection or a namespace instead. */
function segment(name) {
  if (/^\.{0,2}$/.test(name)) throw Object.assign(new Error(t.errors.noName(name)), { code: 400 });
  return encodeURIComponent(name);
}

export function pathOf(kind, namespace, name) {
  const scope = kind.namespaced && namespace ? `/namespaces/${segment(namespace)}` : '';
  return `${kind.base}${scope}/${kind.plural}${name === undefined ? '' : `/${segment(name)}`}`;
}

export const pathOfObject = (kind, { metadata }) => pathOf(kind, metadata.namespace, metadata.name);

/** Derives `NetworkPolicies` from the kind `NetworkPolicy` and the plural `networkpolicies`. */
export function titleOf({ kind, plural }) {
  let same = 0;
  while (same < kind.length && kind[same].toLowerCase() === plural[same]) same++;
  return same < kind.length - 2 ? kind : kind.slice(0, same) + plural.slice(same);
}
