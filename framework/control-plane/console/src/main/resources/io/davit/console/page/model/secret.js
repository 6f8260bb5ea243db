// Which values of a Secret are hidden, and how they are encoded. The rule is that of SecretRedaction.java.
import { t } from '../texts.js';
import { isMap } from './changes.js';

/** @typedef {{id: string}} Kind */

/** Any annotation may hold a copy of the manifest. */
const HIDDEN = [['data'], ['stringData'], ['metadata', 'annotations']];

/** Returns whether the value at a path is hidden or contains a hidden one. @type {(kind: Kind, path: unknown[]) => boolean} */
export const isSecret = (kind, path) => kind.id === 'secrets' && HIDDEN.some(hidden => hidden.every((step, at) => at >= path.length || path[at] === step));

/** Returns an object with its keys, but without its hidden values. @type {(kind: Kind, value: any, path?: string[]) => any} */
export function masked(kind, value, path = []) {
  if (!isSecret(kind, path)) return value;
  return isMap(value) ? Object.fromEntries(Object.entries(value).map(([name, member]) => [name, masked(kind, member, [...path, name])])) : t.diff.secret;
}

/** @param {string} text */
export const toBase64 = text => btoa(Array.from(new TextEncoder().encode(text), byte => String.fromCharCode(byte)).join(''));

/** Moves `stringData` into `data` as the server would, so that a merge sees which keys were set. The server rejects anything malformed. @param {any} secret */
export function withoutStringData(secret) {
  const { stringData, ...rest } = secret;
  if (!isMap(stringData) || !isMap(rest.data ?? {}) || Object.values(stringData).some(value => typeof (value ?? '') !== 'string')) return secret;
  return { ...rest, data: { ...rest.data, ...Object.fromEntries(Object.entries(stringData).map(([key, value]) => [key, toBase64(value ?? '')])) } };
}
