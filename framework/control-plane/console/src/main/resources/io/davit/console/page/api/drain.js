// Drains a node like `kubectl drain --ignore-daemonsets`.
import { pause } from '../ui.js';
import { eachAtOnce, json, pages } from './client.js';
import { kindById, pathOf, pathOfObject } from './kinds.js';
import { patch } from './write.js';

const RETRY_AFTER = 2000;

const controllerOf = pod => pod.metadata.ownerReferences?.find(owner => owner.controller);
const isFinished = pod => ['Succeeded', 'Failed'].includes(pod.status?.phase);
const stays = pod => pod.metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined || (controllerOf(pod)?.kind === 'DaemonSet' && !isFinished(pod));

/** What evicting a pod loses for good. kubectl requires `--force` and `--delete-emptydir-data` for these. */
export const lossesOf = pod =>
  (isFinished(pod) ? [] : [!controllerOf(pod) && 'unmanaged', pod.spec.volumes?.some(volume => volume.emptyDir) && 'emptyDir'].filter(Boolean));

export async function podsToEvict(node, signal) {
  const pods = [];
  for await (const page of pages(pathOf(kindById('pods')), { query: { fieldSelector: `spec.nodeName=${node}` }, signal })) pods.push(...page.items);
  return pods.filter(pod => !stays(pod));
}

function evict(pod, signal) {
  const { namespace, name, uid } = pod.metadata;
  const body = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { namespace, name }, deleteOptions: { preconditions: { uid } } };
  return json(`${pathOfObject(kindById('pods'), pod)}/eviction`, { method: 'POST', body, signal });
}

/**
 * Cordons the node and evicts its pods until they are gone, retrying evictions that are refused. Resolves to false, with no pod evicted, if a pod has a
 * loss that is not `accepted`. `report` receives the remaining pods, and a map from their UIDs to the reasons for refusals.
 */
export async function drain(node, accepted, signal, report) {
  await patch(pathOf(kindById('nodes'), '', node), { spec: { unschedulable: true } });
  let pods = await podsToEvict(node, signal);
  report(pods, new Map());
  if (pods.flatMap(lossesOf).some(loss => !accepted.includes(loss))) return false;
  // a replacement that tolerates the cordon may return to this node
  const uids = new Set(pods.map(pod => pod.metadata.uid));
  while (pods.length) {
    const refusals = new Map();
    await eachAtOnce(pods.filter(pod => !pod.metadata.deletionTimestamp), pod =>
      evict(pod, signal).catch(error => refusals.set(pod.metadata.uid, [error.message, ...(error.causes ?? [])].join(' '))));
    pods = (await podsToEvict(node, signal)).filter(pod => uids.has(pod.metadata.uid));
    report(pods, refusals);
    if (pods.length) await pause(RETRY_AFTER, signal);
  }
  return true;
}
