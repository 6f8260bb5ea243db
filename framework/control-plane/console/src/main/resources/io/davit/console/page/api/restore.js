// Plans the return to a past state of an object, and says what cannot come back.
import { itemsOf } from '../model/format.js';
import { restored } from '../model/restore.js';
import { t } from '../texts.js';
import { isAllowed, permission } from './access.js';
import { JSON_PATCH, json } from './client.js';
import { kindById, kindOf, pathOfObject } from './kinds.js';
import { readObject } from './live.js';

/** Resolves to `{object}`, without one if it is gone or terminating, or to `{isHidden}` if the user cannot read it. @type {(kind: any, namespace: string, name: string) => Promise<any>} */
async function lookUp(kind, namespace, name) {
  if (kind && !await isAllowed(permission('get', kind, { namespace, name }))) return { isHidden: true };
  const object = kind && await readObject(kind, namespace, name);
  return { object: object?.metadata.deletionTimestamp ? undefined : object };
}

/** Keeps the owners that still exist. With any other, the garbage collector would delete the object again. @type {(past: any, plan: any) => Promise<void>} */
async function addOwners({ metadata }, { edit, notes }) {
  for (const reference of itemsOf(metadata.ownerReferences)) {
    const { object, isHidden } = await lookUp(kindOf(reference), metadata.namespace, reference.name);
    if (object?.metadata.uid === reference.uid) (edit.edited.metadata.ownerReferences ??= []).push(reference);
    else notes.push((isHidden ? t.restore.hiddenOwner : t.restore.lostOwner)(`${reference.kind} ${reference.name}`));
  }
}

/** Returns a claim to its volume if that still has the data. A retained volume refers to the deleted claim's UID. @type {(past: any, plan: any) => Promise<void>} */
async function addVolume({ metadata, spec: { volumeName } }, plan) {
  const volumes = kindById('persistentvolumes');
  const { object: volume, isHidden } = await lookUp(volumes, '', volumeName);
  const claim = volume?.spec.claimRef;
  const isOurs = claim?.namespace === metadata.namespace && claim?.name === metadata.name;
  const isFree = volume && (!claim || (isOurs && !claim.uid));
  if (!isFree && !(isOurs && volume.spec.persistentVolumeReclaimPolicy === 'Retain')) {
    plan.notes.push((isHidden ? t.restore.hiddenVolume : t.restore.lostVolume)(volumeName));
    return;
  }
  plan.edit.edited.spec.volumeName = volumeName;
  if (isFree) return;
  const mayBind = await isAllowed(permission('patch', volumes, volume.metadata));
  plan.notes.push((mayBind ? t.restore.retainedVolume : t.restore.releasedVolume)(volumeName));
  const path = '/spec/claimRef/uid';
  /** @param {any} created */
  const bind = created => json(pathOfObject(volumes, volume), {
    method: 'PATCH', type: JSON_PATCH, body: [{ op: 'test', path, value: claim.uid }, { op: 'replace', path, value: created.metadata.uid }],
  }).catch((/** @type {Error} */ error) => {
    throw new Error(`${t.restore.releasedVolume(volumeName)} ${error.message}`);
  });
  if (mayBind) plan.finish = bind;
}

/** Resolves to `{edit, notes, finish}`. If there is a `finish`, it must be called with the saved object. @param {any} kind @param {any} past */
export async function planRestore(kind, past) {
  const current = await readObject(kind, past.metadata.namespace, past.metadata.name);
  const edited = restored(kind, past, current);
  if (current) return { edit: { base: current, edited }, notes: current.metadata.deletionTimestamp ? [t.restore.terminating] : [] };
  const plan = { edit: { edited }, notes: [t.restore.isNew] };
  const cleanups = edited.metadata.finalizers?.filter((/** @type {string} */ name) => !/^kubernetes\.io\/.*-protection$/.test(name));
  if (cleanups?.length) plan.notes.push(t.restore.finalized(cleanups.join(', ')));
  if (cleanups && past.metadata.deletionTimestamp) plan.notes.push(t.restore.wasTerminating);
  if (kind.id === 'services' && past.spec?.clusterIP !== edited.spec?.clusterIP) plan.notes.push(t.restore.newAddress);
  await addOwners(past, plan);
  if (kind.id === 'persistentvolumeclaims' && past.status?.phase === 'Bound') await addVolume(past, plan);
  return plan;
}
