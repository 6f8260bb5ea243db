// Unsaved edits. When a session ends, they leave the page's memory and wait in the tab's storage, encrypted with a key that only their user gets.
import { shared } from '../ui.js';
import { parse } from '../model/json.js';

const SEALED = 'drafts';

/** `{base, text}` by object. */
export const drafts = shared(new Map());
addEventListener('beforeunload', event => drafts.get().size > 0 && event.preventDefault());

/** @param {Uint8Array} bytes */
const toText = bytes => Array.from(bytes, byte => String.fromCharCode(byte)).join('');

/** @param {string} text */
const toBytes = text => Uint8Array.from(text, each => each.charCodeAt(0));

/** @param {string} hex */
const importKey = hex => crypto.subtle.importKey('raw', Uint8Array.from(hex.match(/../g) ?? [], pair => parseInt(pair, 16)), 'AES-GCM', false, ['encrypt', 'decrypt']);

/** @type {(key: string, text: string) => Promise<void>} */
async function seal(key, text) {
  const iv = crypto.getRandomValues(new Uint8Array(12));
  const data = await crypto.subtle.encrypt({ name: 'AES-GCM', iv }, await importKey(key), new TextEncoder().encode(text));
  sessionStorage.setItem(SEALED, JSON.stringify({ view: location.hash, iv: toText(iv), data: toText(new Uint8Array(data)) }));
}

/** @type {Promise<void> | undefined} */
let sealing;

/** Resolves when the page may be unloaded. @param {string} [key] */
export async function sealDrafts(key) {
  if (key) sealing = seal(key, JSON.stringify([...drafts.get()])).catch(console.error);
  drafts.set(new Map());
  await sealing;
}

/** Brings back the user's own drafts. Another user's are deleted, and their view is closed. @param {string} key */
export async function unsealDrafts(key) {
  const { view, iv, data } = JSON.parse(sessionStorage.getItem(SEALED) ?? '{}');
  if (!data) return;
  sessionStorage.removeItem(SEALED);
  const plain = await crypto.subtle.decrypt({ name: 'AES-GCM', iv: toBytes(iv) }, await importKey(key), toBytes(data)).catch(() => undefined);
  if (plain) drafts.set(new Map(parse(new TextDecoder().decode(plain))));
  else if (location.hash === view) location.replace('#/');
}
