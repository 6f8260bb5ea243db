// Diffs between two states of an object. A path consists of field names, indexes, and {key, value} for items of keyed lists.

/** @typedef {string | number | {key: string, value: unknown}} Step */

const LIST_KEYS = ['uid', 'mountPath', 'name', 'type', 'containerPort', 'port', 'key'];

/** Some keys identify an item only together with a second field, which may have a default. @type {Record<string, string[]>} */
const QUALIFIERS = { name: ['namespace'], containerPort: ['protocol', 'TCP'], port: ['protocol', 'TCP'], key: ['effect'] };

const BOOKKEEPING = ['resourceVersion', 'generation', 'managedFields'];

/** @type {(value: any) => boolean} */
export const isMap = value => value !== null && typeof value === 'object' && !Array.isArray(value);

/** Keys are user data, so `constructor` and `__proto__` must be treated like any other key. @type {(map: any, name: string) => any} */
export const field = (map, name) => (isMap(map) && Object.hasOwn(map, name) ? map[name] : undefined);

/** @type {(one: object, other: object) => string[]} */
const namesOf = (one, other) => [...new Set([...Object.keys(one), ...Object.keys(other)])];

/** @type {(map: any, names: string[]) => any} */
export const without = (map, names) => Object.fromEntries(Object.entries(map ?? {}).filter(([name]) => !names.includes(name)));

/** @type {(one: any, other: any) => boolean} */
export function same(one, other) {
  if (isMap(one) && isMap(other)) return namesOf(one, other).every(name => same(field(one, name), field(other, name)));
  return Array.isArray(one) && Array.isArray(other) ? one.length === other.length && one.every((item, at) => same(item, other[at])) : one === other;
}

/** Returns what identifies an item among the others, such as `8080/UDP`; undefined if it lacks the key. @type {(item: any, key: string) => unknown} */
export function idOf(item, key) {
  const [qualifier, fallback] = QUALIFIERS[key] ?? [];
  const [value, second] = [field(item, key), field(item, qualifier) ?? fallback];
  if (value === undefined || typeof value === 'object') return undefined;
  return second === undefined ? value : `${value}/${second}`;
}

/** Returns the field that identifies the items in each of the lists, if there is one. @param {any[][]} lists */
export function keyOf(...lists) {
  /** @param {any[]} values */
  const distinct = values => !values.includes(undefined) && new Set(values).size === values.length;
  return LIST_KEYS.find(key => lists.every(list => distinct(list.map(item => idOf(item, key)))));
}

/** @type {(before: any, after: any, path: Step[]) => {path: Step[], before: any, after: any}[]} */
function compare(before, after, path) {
  if (before === after) return [];
  if (isMap(before) && isMap(after)) {
    return namesOf(before, after).flatMap(name => compare(field(before, name), field(after, name), [...path, name]));
  }
  if (Array.isArray(before) && Array.isArray(after)) {
    const key = keyOf(before, after);
    const [olds, news] = [before, after].map(list => (key ? list.map(item => idOf(item, key)) : []));
    // a diff by key cannot show a new order, or where an item was inserted
    if (key && olds.filter(value => news.includes(value)).every((value, at) => value === news[at])) {
      return [...new Set([...olds, ...news])].flatMap(value => compare(before[olds.indexOf(value)], after[news.indexOf(value)], [...path, { key, value }]));
    }
    if (same(before, after)) return [];
  }
  // a new map is diffed key by key
  if (before === undefined && isMap(after) && Object.keys(after).length && typeof path.at(-1) === 'string') return compare({}, after, path);
  return [{ path, before, after }];
}

/** @param {any} object */
export const essence = object => ({ ...object, metadata: without(object.metadata, BOOKKEEPING) });

/** Returns `{path, before, after}` for each changed field, ignoring server-maintained metadata. @param {any} before @param {any} after */
export const changesBetween = (before, after) => compare(essence(before), essence(after), []);

/** @param {Step[]} path */
export function pathText(path) {
  /** @param {Step} step */
  const text = step => {
    if (typeof step === 'number') return `[${step}]`;
    if (typeof step !== 'string') return `[${step.key}=${step.value}]`;
    return /^[\w-]+$/.test(step) ? `.${step}` : `[${JSON.stringify(step)}]`;
  };
  return path.map(text).join('').replace(/^\./, '');
}

/**
 * Computes a JSON patch (RFC 6902), which unlike a merge patch can store null. It sets whole top-level fields, so it applies to any later state,
 * and only the resourceVersion decides about a conflict.
 * @type {(before: any, after: any) => object[]}
 */
export function jsonPatch(before, after) {
  const metadata = { ...without(after.metadata, ['managedFields']), resourceVersion: before.metadata.resourceVersion };
  const changed = namesOf(before, after).filter(name => name !== 'metadata' && !same(field(before, name), field(after, name)));
  /** @type {(name: string) => object[]} */
  const set = name => {
    const [path, value] = [`/${name.replaceAll('~', '~0').replaceAll('/', '~1')}`, field(after, name)];
    return value === undefined ? [{ op: 'add', path, value: {} }, { op: 'remove', path }] : [{ op: 'add', path, value }];
  };
  return [{ op: 'add', path: '/metadata', value: metadata }, ...changed.flatMap(set)];
}
