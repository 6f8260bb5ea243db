// Lists and objects that are either watched live or pinned to a past revision.
import { RETRY_AFTER, isTransient, pause, useState, useTask } from '../ui.js';
import { TABLE, asTable, exactly, json, pages, unlessMissing } from './client.js';
import { pathOf } from './kinds.js';
import { timeOf } from './time.js';
import { watch } from './watch.js';

/** Throttles rendering to five times a second. */
const DRAW_EVERY = 200;
const POLL_EVERY = 5000;

/** The rows of a server-side Table. A row keeps only its cells and name, unless full objects are requested. */
class Rows {
  columns = [];
  #byKey = new Map();
  #all = [];
  #removed = false;

  /** @param time what the ages in the cells refer to, if not the present */
  constructor(whole, time) {
    this.whole = whole;
    this.time = time;
  }

  take(table, type = 'ADDED') {
    if (table.columnDefinitions?.length) this.columns = table.columnDefinitions;
    const received = this.time ?? Date.now();
    for (const { cells, object } of table.rows ?? []) {
      const { namespace = '', name, creationTimestamp } = object.metadata;
      const key = `${namespace}/${name}`;
      if (type === 'DELETED') {
        this.#removed = this.#byKey.delete(key) || this.#removed;
        continue;
      }
      let row = this.#byKey.get(key);
      if (!row) {
        row = { key, namespace, name };
        this.#byKey.set(key, row);
        this.#all.push(row);
      }
      Object.assign(row, { cells, received, created: Date.parse(creationTimestamp), object: this.whole ? object : undefined, text: undefined });
    }
  }

  /** Reuses the same array where possible, so that it is already nearly sorted the next time. */
  get all() {
    if (this.#removed) this.#all = this.#all.filter(row => this.#byKey.get(row.key) === row);
    this.#removed = false;
    return this.#all;
  }
}

async function follow(kind, { namespace, at, labelSelector, fieldSelector, whole }, signal, show) {
  const path = pathOf(kind, namespace);
  const time = await timeOf(at, signal);
  const query = { labelSelector, fieldSelector, includeObject: whole ? 'Object' : 'Metadata', relativeTo: time && new Date(time).toISOString() };
  const rows = new Rows(whole, time);
  let loading = true;
  let timer;
  const draw = () => {
    clearTimeout(timer);
    timer = undefined;
    if (!signal.aborted) show({ columns: rows.columns, rows: rows.all, loading, at });
  };
  const drawSoon = () => (timer ??= setTimeout(draw, DRAW_EVERY));
  try {
    let revision;
    for await (const page of pages(path, { query, at, accept: TABLE, signal })) {
      rows.take(asTable(page));
      loading = Boolean(page.metadata.continue);
      if (revision && loading) drawSoon();
      else draw();
      revision = page.metadata.resourceVersion;
    }
    if (at || !kind.verbs.includes('watch')) return;
    await watch(path, { query, accept: TABLE, revision, signal }, (type, object) => {
      const table = asTable(object);
      rows.take(table, type);
      drawSoon();
      return table.rows[0].object.metadata.resourceVersion;
    }).catch(unlessForbidden);
  } finally {
    clearTimeout(timer);
  }
}

/** Falls back to polling for users who can read but not watch. */
function unlessForbidden(error) {
  if (error.code !== 403) throw error;
}

/** Retries `attempt` whenever it ends or fails. A past revision cannot change, so it is only retried during an outage. */
async function keepUp(attempt, at, signal, onError) {
  while (!signal.aborted) {
    const error = await attempt().then(() => undefined, failure => failure);
    if (signal.aborted) return;
    const isExpiredWatch = !at && error?.code === 410;
    if (error && !isExpiredWatch) onError(error);
    if (at && !isTransient(error)) return;
    await pause(isExpiredWatch ? 100 : error && !(error.code >= 400 && error.code < 500) ? RETRY_AFTER : POLL_EVERY, signal);
  }
}

/** Returns `{columns, rows, loading, error}` for a kind; empty if the server does not serve it. */
export function useTable(kind, options) {
  const [state, setState] = useState({ columns: [], rows: [], loading: Boolean(kind) });
  useTask(signal => {
    if (!kind) return;
    setState(before => ({ ...before, loading: true, error: undefined }));
    keepUp(() => follow(kind, options, signal, setState), options.at, signal, error => setState({ columns: [], rows: [], error }));
  }, [kind?.id, JSON.stringify(options)]);
  return state;
}

const selectorOf = name => ({ fieldSelector: `metadata.name=${name.replace(/[\\,=]/g, '\\$&')}` });

/** Resolves to undefined if the object does not exist. A user who may only list its kind gets it from a list. */
export async function readObject(kind, namespace, name, at, signal) {
  try {
    return await json(pathOf(kind, namespace, name), { query: exactly(at), signal });
  } catch (error) {
    if (error.code !== 403) return unlessMissing(error);
    const { items: [item] } = await json(pathOf(kind, namespace), { query: { ...selectorOf(name), ...exactly(at) }, signal });
    return item && { apiVersion: kind.apiVersion, kind: kind.kind, ...item };
  }
}

/** Returns `{object, at, loading, error}`, with no object if it does not exist. An error keeps the last state, so that edits survive. */
export function useObject(kind, namespace, name, at) {
  const [state, setState] = useState({ loading: true });
  useTask(signal => {
    const attempt = async () => {
      const object = await readObject(kind, namespace, name, at, signal);
      if (signal.aborted) return;
      setState({ object, at });
      if (at || !kind.verbs.includes('watch')) return;
      await watch(pathOf(kind, namespace), { query: selectorOf(name), revision: '0', signal }, (type, next) => {
        setState({ object: type === 'DELETED' ? undefined : next });
        return next.metadata.resourceVersion;
      }).catch(unlessForbidden);
    };
    keepUp(attempt, at, signal, error => setState(before => (at || before.at ? { error } : { object: before.object, error })));
  }, [kind.id, namespace, name, at]);
  return state;
}
