// Requests to the Kubernetes API and to the console's own endpoints.
import { key, sessionEnded } from './session.js';
import { parse } from '../model/json.js';
import { t } from '../texts.js';

export const TABLE = 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json';
export const METADATA = 'application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io,application/json';
export const JSON_PATCH = 'application/json-patch+json';
export const MERGE_PATCH = 'application/merge-patch+json';

/** A string, or else a map or a list, at the start of a field error. */
const QUOTED_VALUE = /^Invalid value: ("[^"\\]*(?:\\.[^"\\]*)*"|[^"].*[}\]]): /s;
const LONGEST_QUOTED_VALUE = 100;

/** Omits the long values that a Status quotes before each cause. For a rejected patch, that is the whole object, even if it is a Secret. */
function messageOf({ message = '', details }) {
  return (details?.causes ?? []).reduce((text, { field, message: cause = '' }) => {
    const [quote, value = ''] = QUOTED_VALUE.exec(cause) ?? [];
    if (quote && field === 'patch') return cause.slice(quote.length);
    return value.length > LONGEST_QUOTED_VALUE ? text.replace(quote, '') : text;
  }, message);
}

export class ApiError extends Error {
  constructor(code, status) {
    super(messageOf(status ?? {}) || t.errors.code(code));
    this.code = code;
    this.reason = status?.reason;
    this.causes = status?.details?.causes?.map(cause => cause.message);
  }
}

export function url(path, query = {}) {
  const given = Object.entries(query).filter(([, value]) => value !== undefined && value !== '' && value !== false);
  const text = new URLSearchParams(given.flatMap(([name, value]) => [value].flat().map(each => [name, each]))).toString();
  return text ? `${path}?${text}` : path;
}

/** Returns the response if it is successful, and throws otherwise. @type {(path: string, options?: any) => Promise<Response>} */
export async function request(path, { method = 'GET', query, accept = 'application/json', body, type = 'application/json', signal } = {}) {
  const headers = { Accept: accept, 'Davit-Console-Key': key(), ...(body && { 'Content-Type': type }) };
  const response = await fetch(url(path, query), { method, headers, body: body && JSON.stringify(body), signal, cache: 'no-store' }).catch(error => {
    throw signal?.aborted ? error : new ApiError(0, { message: t.errors.unreachable });
  });
  if (response.ok) return response;
  if (response.status === 401) sessionEnded();
  const error = new ApiError(response.status, await response.json().catch(() => undefined));
  // a write may be forbidden by a quota or a policy instead
  if (error.code === 403 && method === 'GET') error.message = t.errors.askForAccess(error.message);
  throw error;
}

export const json = async (path, options) => parse(await (await request(path, options)).text());

export const ask = (topic, query, signal) => json(`ask/${topic}`, { query, signal });

/** Returns the query parameters for reading at a past revision. */
export const exactly = at => (at ? { resourceVersion: at, resourceVersionMatch: 'Exact' } : {});

/** Turns "not found" into undefined. */
export function unlessMissing(error) {
  if (error.code !== 404) throw error;
}

/**
 * Yields the pages of a list. The first page is small, so that it renders quickly.
 * @param {string} path @param {{query?: object, at?: number, accept?: string, signal?: AbortSignal}} options
 */
export async function* pages(path, { query, at, accept, signal }) {
  let page = await json(path, { query: { ...query, ...exactly(at), limit: 200 }, accept, signal });
  yield page;
  while (page.metadata?.continue) {
    page = await json(path, { query: { ...query, continue: page.metadata.continue, limit: 1000 }, accept, signal });
    yield page;
  }
}

/** Extension API servers may return plain objects even if a Table was requested. */
export function asTable(answer) {
  if (answer.kind === 'Table') return answer;
  return {
    columnDefinitions: [{ name: 'Name' }, { name: 'Age' }],
    rows: (answer.items ?? [answer]).map(object => ({ object, cells: [object.metadata.name] })),
  };
}

/** Yields the lines of a response, in batches as they arrive. */
export async function* lines(response) {
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = '';
  for (let read = await reader.read(); !read.done; read = await reader.read()) {
    const batch = (rest + read.value).split('\n');
    rest = batch.pop();
    yield batch;
  }
  if (rest) yield [rest];
}

/** Processes the items with limited concurrency. */
export async function eachAtOnce(items, work, atOnce = 4) {
  const left = items[Symbol.iterator]();
  const worker = async () => {
    for (const item of left) await work(item);
  };
  await Promise.all(Array.from({ length: atOnce }, worker));
}
