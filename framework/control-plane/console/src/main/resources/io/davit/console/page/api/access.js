// What the user may do, according to SelfSubjectAccessReviews, as in `kubectl auth can-i`.
import { isTransient, useAsync } from '../ui.js';
import { ask, eachAtOnce, json } from './client.js';
import { session } from './session.js';

const CACHED_FOR = 30_000;

const reviews = new Map();

/**
 * Returns the attributes of a request. `target` is `{namespace, name, subresource}`.
 * @type {(verb: string, kind: any, target?: {namespace?: string, name?: string, subresource?: string}) => object}
 */
export const permission = (verb, kind, { namespace, name, subresource } = {}) =>
  ({ verb, group: kind.group, resource: kind.plural, subresource, namespace: kind.namespaced ? namespace : undefined, name });

/** Only fails during an outage. A rejected review hides nothing, because the server authorizes the request itself anyway. @param {object} resourceAttributes */
function review(resourceAttributes) {
  const id = JSON.stringify(resourceAttributes);
  if (!reviews.has(id)) {
    const body = { apiVersion: 'authorization.k8s.io/v1', kind: 'SelfSubjectAccessReview', spec: { resourceAttributes } };
    reviews.set(id, json('/apis/authorization.k8s.io/v1/selfsubjectaccessreviews', { method: 'POST', body }).then(({ status }) => status.allowed === true, error => {
      if (!isTransient(error)) return true;
      reviews.delete(id);
      throw error;
    }));
    setTimeout(() => reviews.delete(id), CACHED_FOR);
  }
  return reviews.get(id);
}

/** An outage hides no control either, so that the user sees the error. @param {object} resourceAttributes */
export const isAllowed = resourceAttributes => review(resourceAttributes).catch(() => true);

/** Explanations of scheduling, connections and policies read the whole cluster. */
export const TO_READ_CLUSTER = ['pods', 'nodes'].map(resource => ({ verb: 'list', resource }));

/**
 * Returns those of the kinds that the user may list in a namespace, or in all. A rules review would miss the decisions of authorizers other than RBAC.
 * @type {(kinds: any[], namespace: string) => Promise<any[]>}
 */
export async function listable(kinds, namespace) {
  if (await review({ verb: 'list', group: '*', resource: '*' })) return kinds;
  const allowed = new Set();
  await eachAtOnce(kinds, async (/** @type {any} */ kind) => await review(permission('list', kind, { namespace })) && allowed.add(kind), 8);
  return kinds.filter(kind => allowed.has(kind));
}

/** Returns the known namespaces of a user who may not list the pods of all; otherwise none. @param {AbortSignal} signal */
export async function ownNamespaces(signal) {
  /** @param {string} [namespace] */
  const listsPods = namespace => review({ verb: 'list', resource: 'pods', namespace });
  if (await listsPods()) return [];
  const names = await ask('namespaces', {}, signal);
  // a local console only knows the kubeconfig's namespace
  return !session.get().local || await listsPods(names[0]) ? names : [];
}

/**
 * Takes a list of required permissions for each control, and returns whether the user has them: undefined until that is known.
 * @param {Record<string, object[]>} controls
 */
export function useAllowed(controls) {
  /** @param {[string, object[]]} control */
  const decide = async ([name, permissions]) => [name, (await Promise.all(permissions.map(isAllowed))).every(Boolean)];
  const load = async () => Object.fromEntries(await Promise.all(Object.entries(controls).map(decide)));
  return useAsync(load, [JSON.stringify(controls)], CACHED_FOR).value ?? {};
}
