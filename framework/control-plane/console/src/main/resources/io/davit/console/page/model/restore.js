// Turns a past state of an object into one that can be written today. The rules are those of ServerPopulatedFields.java, for backups.
import { field, without } from './changes.js';
import { itemsOf } from './format.js';

/** @param {string} key */
const annotation = key => ['metadata', 'annotations', key];

const COUNTERS = ['deployment.kubernetes.io/revision', 'deprecated.daemonset.template.generation'].map(annotation);
const BINDING = ['pv.kubernetes.io/bind-completed', 'pv.kubernetes.io/bound-by-controller', 'volume.kubernetes.io/selected-node',
  'volume.kubernetes.io/storage-provisioner', 'volume.beta.kubernetes.io/storage-provisioner', 'davit.io/awaits-files', 'davit.io/uninspected',
  'davit.io/restored-from', 'davit.io/restored-by', 'davit.io/restored-on-node'].map(annotation);
const JOB_LABELS = ['controller-uid', 'batch.kubernetes.io/controller-uid'].flatMap(key => [['metadata', 'labels', key], ['spec', 'template', 'metadata', 'labels', key]]);
const DELETION_FINALIZERS = ['foregroundDeletion', 'orphan'];

/** @param {string[]} names */
const inSpec = (...names) => names.map(name => ['spec', name]);

/** The paths of the fields that the cluster assigns, by kind. @type {Record<string, (past: any, current: any) => string[][]>} */
const ASSIGNED = {
  pods: () => inSpec('nodeName', 'ephemeralContainers'),
  services: ({ spec }) => (spec?.clusterIP === 'None' ? [] : inSpec('clusterIP', 'clusterIPs', 'healthCheckNodePort')),
  persistentvolumeclaims: ({ status }, current) => [...BINDING, ...(current || status?.phase === 'Bound' ? inSpec('volumeName', 'dataSource', 'dataSourceRef') : [])],
  persistentvolumes: (past, current) => [...BINDING, ...(current ? inSpec('claimRef') : [['spec', 'claimRef', 'uid'], ['spec', 'claimRef', 'resourceVersion']])],
  'jobs.batch': ({ spec }) => (spec?.manualSelector ? [] : [...inSpec('selector'), ...JOB_LABELS]),
  secrets: ({ type }) => (type === 'kubernetes.io/service-account-token' ? [['data'], annotation('kubernetes.io/service-account.uid')] : []),
};

/** Returns `into` with the value that `from` has at a path, or without one. @type {(into: any, from: any, path: string[]) => any} */
function copied(into, from, [name, ...rest]) {
  if (into === undefined && from === undefined) return undefined;
  const value = rest.length ? copied(field(into, name), field(from, name), rest) : field(from, name);
  if (value !== undefined) return { ...into, [name]: value };
  return into && without(into, [name]);
}

/** The server adds a requirement for each of a term's `matchLabelKeys`, and rejects a new pod that already has one. @type {(value: any) => any} */
function withoutDerivedRequirements(value) {
  if (Array.isArray(value)) return value.map(withoutDerivedRequirements);
  if (typeof value !== 'object' || value === null) return value;
  if (!value.labelSelector) return Object.fromEntries(Object.entries(value).map(([name, member]) => [name, withoutDerivedRequirements(member)]));
  const keys = [value.matchLabelKeys, value.mismatchLabelKeys].flat();
  const matchExpressions = itemsOf(value.labelSelector.matchExpressions).filter(each => !keys.includes(each.key));
  return { ...value, labelSelector: { ...value.labelSelector, matchExpressions } };
}

/**
 * Returns `past` with the identity, the status and the assigned fields of `current`, which is undefined if the object was deleted.
 * A deleted object comes back without owners.
 * @param {{id: string}} kind @param {any} past @param {any} current
 */
export function restored(kind, past, current) {
  const { name, namespace, labels, annotations } = past.metadata;
  const finalizers = past.metadata.finalizers?.filter((/** @type {string} */ each) => !DELETION_FINALIZERS.includes(each));
  const content = { ...past, metadata: { ...(current?.metadata ?? { name, namespace, finalizers }), labels, annotations } };
  if (kind.id === 'pods' && !current) content.spec = withoutDerivedRequirements(past.spec);
  return [['status'], ...COUNTERS, ...(field(ASSIGNED, kind.id)?.(past, current) ?? [])].reduce((object, path) => copied(object, current, path), content);
}
