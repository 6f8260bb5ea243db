// Saving an edited object.
import { changesBetween, mergePatch, withChanges } from '../model/changes.js';
import { MERGE_PATCH, json, request } from './client.js';
import { pathOf, pathOfObject } from './kinds.js';

export const MANAGER = { fieldManager: 'davit-console' };

const RACES = 4;

export const patch = (path, body) => json(path, { method: 'PATCH', type: MERGE_PATCH, query: MANAGER, body });

/** The patch contains only edited fields, so numbers that JavaScript would round are left untouched. */
async function send(kind, base, edited, dryRun) {
  const query = { ...MANAGER, fieldValidation: 'Strict', dryRun: dryRun && 'All' };
  let response;
  if (base) {
    const body = mergePatch(base, edited);
    body.metadata = { ...body.metadata, resourceVersion: base.metadata.resourceVersion, managedFields: undefined };
    response = await request(pathOfObject(kind, base), { method: 'PATCH', type: MERGE_PATCH, query, body });
  } else {
    const namespace = edited.metadata?.namespace ?? 'default';
    response = await request(pathOf(kind, namespace), { method: 'POST', query, body: edited });
  }
  const warnings = [...(response.headers.get('Warning') ?? '').matchAll(/299 \S+ "((?:[^"\\]|\\.)*)"/g)];
  return { result: await response.json(), warnings: warnings.map(found => found[1].replace(/\\(.)/g, '$1')) };
}

/** Rebases an edit onto a newer state. */
export const rebased = ({ base, edited }, latest) => ({ base: latest, edited: withChanges(latest, changesBetween(base, edited)) });

/**
 * Saves an edit `{base, edited}`, or creates the object if there is no base. Resolves to `{edit, result, warnings}`, or to `{edit, latest, theirs}` if
 * the object was modified concurrently. A status change is not a conflict.
 */
export async function write(kind, edit, dryRun) {
  for (let race = 0; ; race++) {
    try {
      return { edit, ...(await send(kind, edit.base, edit.edited, dryRun)) };
    } catch (error) {
      if (error.reason !== 'Conflict' || !edit.base || race === RACES) throw error;
      const latest = await json(pathOfObject(kind, edit.base));
      const theirs = changesBetween(edit.base, latest).filter(change => change.path[0] !== 'status');
      if (theirs.length) return { edit, latest, theirs };
      edit = rebased(edit, latest);
    }
  }
}
