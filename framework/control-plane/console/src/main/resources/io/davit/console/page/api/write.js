// Saving an edited object.
import { changesBetween, jsonPatch } from '../model/changes.js';
import { parse } from '../model/json.js';
import { merge } from '../model/merge.js';
import { mistakesIn } from '../model/schema.js';
import { withoutStringData } from '../model/secret.js';
import { t } from '../texts.js';
import { JSON_PATCH, MERGE_PATCH, json, request } from './client.js';
import { pathOf, pathOfObject } from './kinds.js';
import { loadSchema } from './schema.js';

/** @typedef {import('./kinds.js').Kind & {apiVersion: string}} Kind @typedef {{base?: any, edited: any}} Edit */

export const MANAGER = { fieldManager: 'davit-console' };

const RACES = 8;

/** @param {string} path @param {object} body */
export const patch = (path, body) => json(path, { method: 'PATCH', type: MERGE_PATCH, query: MANAGER, body });

/** The server's own error does not name the key. @param {{data?: object}} secret */
function requireBase64({ data }) {
  /** @param {unknown} value */
  const isBase64 = value => typeof value === 'string' && /^[A-Za-z0-9+/]*={0,2}$/.test(value) && value.length % 4 === 0;
  const [key] = Object.entries(data ?? {}).find(([, value]) => !isBase64(value?.replace?.(/[\r\n]/g, '') ?? value ?? '')) ?? [];
  if (key !== undefined) throw new Error(t.review.notBase64(key));
}

/** @param {Kind} kind @param {any} edited */
function requireType(kind, edited) {
  if (edited.kind && edited.kind !== kind.kind) throw new Error(t.review.otherKind(kind.kind, edited.kind));
  if (edited.apiVersion && edited.apiVersion !== kind.apiVersion) throw new Error(t.review.otherVersion(kind.apiVersion));
}

/** The server's decoding errors speak of Go's types, so the schema explains a rejection where it can. @type {(error: any, kind: Kind, edited: any) => Promise<Error>} */
async function explained(error, kind, edited) {
  const mistakes = [400, 422, 500].includes(error.code) ? await loadSchema(kind).then(schemaAt => mistakesIn(schemaAt, edited), () => []) : [];
  return mistakes.length ? new Error(mistakes.join('\n')) : error;
}

/** @type {(kind: Kind, edit: Edit, dryRun: boolean) => Promise<object>} */
async function send(kind, { base, edited }, dryRun) {
  const query = { ...MANAGER, fieldValidation: 'Strict', dryRun: dryRun && 'All' };
  const response = await (base
    ? request(pathOfObject(kind, base), { method: 'PATCH', type: JSON_PATCH, query, body: jsonPatch(base, edited) })
    : request(pathOf(kind, edited.metadata.namespace), { method: 'POST', query, body: edited }));
  const warnings = [...(response.headers.get('Warning') ?? '').matchAll(/299 \S+ "((?:[^"\\]|\\.)*)"/g)];
  return { result: parse(await response.text()), warnings: warnings.map(found => found[1].replace(/\\(.)/g, '$1')) };
}

/**
 * Saves an edit `{base, edited}`, or creates the object if there is no base. Concurrent changes, `theirs`, are kept. Resolves to
 * `{edit, theirs, result, warnings}`, or to `{edit, theirs, rebased, collisions}` with nothing saved if they touch the same fields.
 * @type {(kind: Kind, edit: Edit, dryRun: boolean) => Promise<any>}
 */
export async function write(kind, { base, edited: typed }, dryRun) {
  requireType(kind, typed);
  const edited = kind.id === 'secrets' ? withoutStringData(typed) : typed;
  if (kind.id === 'secrets') requireBase64(edited);
  let edit = { base, edited };
  /** @type {object[]} */
  let theirs = [];
  for (let race = 0; ; race++) {
    try {
      return { edit, theirs, ...(await send(kind, edit, dryRun)) };
    } catch (/** @type {any} */ error) {
      if (error.reason !== 'Conflict' || !base || race === RACES) throw await explained(error, kind, edited);
    }
    const latest = await json(pathOfObject(kind, base));
    const { merged, collisions } = merge(base, edited, latest);
    if (latest.metadata.uid !== base.metadata.uid) collisions.push(['metadata', 'uid']);
    theirs = changesBetween(base, latest).filter(change => change.path[0] !== 'status');
    edit = { base: latest, edited: merged };
    if (collisions.length) return { edit: { base, edited }, theirs, rebased: edit, collisions };
  }
}
