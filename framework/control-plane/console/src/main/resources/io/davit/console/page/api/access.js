// What the user may do, according to SelfSubjectAccessReviews, as in `kubectl auth can-i`.
import { useAsync } from '../ui.js';
import { ask, json } from './client.js';
import { key, session } from './session.js';

const CACHED_FOR = 30_000;

const reviews = new Map();

/**
 * Returns the attributes of a request. `target` is `{namespace, name, subresource}`.
 * @type {(verb: string, kind: any, target?: {namespace?: string, name?: string, subresource?: string}) => object}
 */
export const permission = (verb, kind, { namespace, name, subresource } = {}) =>
  ({ verb, group: kind.group, resource: kind.plural, subresource, namespace: kind.namespaced ? namespace : undefined, name });

/** A failed review hides no control, because the server authorizes the request itself anyway. */
export function isAllowed(resourceAttributes) {
  const id = JSON.stringify([key(), resourceAttributes]);
  if (!reviews.has(id)) {
    const body = { apiVersion: 'authorization.k8s.io/v1', kind: 'SelfSubjectAccessReview', spec: { resourceAttributes } };
    reviews.set(id, json('/apis/authorization.k8s.io/v1/selfsubjectaccessreviews', { method: 'POST', body }).then(({ status }) => status.allowed === true, () => true));
    setTimeout(() => reviews.delete(id), CACHED_FOR);
  }
  return reviews.get(id);
}

/** Returns the known namespaces of a user who may not list the pods of all; otherwise none. */
export async function ownNamespaces(signal) {
  const listsPods = namespace => isAllowed({ verb: 'list', resource: 'pods', namespace });
  if (await listsPods()) return [];
  const names = await ask('namespaces', {}, signal);
  // a local console only knows the kubeconfig's namespace
  return !session.get().local || await listsPods(names[0]) ? names : [];
}

/** Takes a list of required permissions for each control, and returns whether the user has them: undefined until that is known. */
export function useAllowed(controls) {
  const decide = async ([name, permissions]) => [name, (await Promise.all(permissions.map(isAllowed))).every(Boolean)];
  const load = async () => Object.fromEntries(await Promise.all(Object.entries(controls).map(decide)));
  return useAsync(load, [JSON.stringify(controls)], CACHED_FOR).value ?? {};
}
