// Saving an edited object.
import { changesBetween, mergePatch } from '../model/changes.js';
import { merge } from '../model/merge.js';
import { t } from '../texts.js';
import { MERGE_PATCH, json, parse, request } from './client.js';
import { pathOf, pathOfObject } from './kinds.js';

export const MANAGER = { fieldManager: 'davit-console' };

const RACES = 4;

export const patch = (path, body) => json(path, { method: 'PATCH', type: MERGE_PATCH, query: MANAGER, body });

/** The server's own error does not name the key. */
function requireBase64({ data }) {
  const isBase64 = value => typeof value === 'string' && /^[A-Za-z0-9+/]*={0,2}$/.test(value) && value.length % 4 === 0;
  const [key] = Object.entries(data ?? {}).find(([, value]) => !isBase64(value?.replace?.(/[\r\n]/g, '') ?? value ?? '')) ?? [];
  if (key !== undefined) throw new Error(t.review.notBase64(key));
}

async function send(kind, base, edited, dryRun) {
  if (kind.id === 'secrets') requireBase64(edited);
  const query = { ...MANAGER, fieldValidation: 'Strict', dryRun: dryRun && 'All' };
  let response;
  if (base) {
    const body = mergePatch(base, edited);
    body.metadata = { ...body.metadata, resourceVersion: base.metadata.resourceVersion, managedFields: undefined };
    response = await request(pathOfObject(kind, base), { method: 'PATCH', type: MERGE_PATCH, query, body });
  } else {
    response = await request(pathOf(kind, edited.metadata.namespace), { method: 'POST', query, body: edited });
  }
  const warnings = [...(response.headers.get('Warning') ?? '').matchAll(/299 \S+ "((?:[^"\\]|\\.)*)"/g)];
  return { result: parse(await response.text()), warnings: warnings.map(found => found[1].replace(/\\(.)/g, '$1')) };
}

/**
 * Saves an edit `{base, edited}`, or creates the object if there is no base. Resolves to `{edit, result, warnings}`, or to
 * `{edit, theirs, rebased, collisions}` if the object was modified concurrently. A status change is no conflict, unless it collides with the edit.
 */
export async function write(kind, edit, dryRun) {
  for (let race = 0; ; race++) {
    try {
      return { edit, ...(await send(kind, edit.base, edit.edited, dryRun)) };
    } catch (error) {
      if (error.reason !== 'Conflict' || !edit.base || race === RACES) throw error;
      const latest = await json(pathOfObject(kind, edit.base));
      const theirs = changesBetween(edit.base, latest).filter(change => change.path[0] !== 'status');
      const { merged, collisions } = merge(edit.base, edit.edited, latest);
      const rebased = { base: latest, edited: merged };
      if (theirs.length || collisions.length) return { edit, theirs, rebased, collisions };
      edit = rebased;
    }
  }
}
