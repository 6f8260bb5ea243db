// Diffs between two states of an object. A path consists of field names, indexes, and {key, value} for items of keyed lists.

/** @typedef {string | number | {key: string, value: unknown}} Step */

const LIST_KEYS = ['uid', 'mountPath', 'name', 'type', 'containerPort', 'port', 'key'];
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

/** Returns the field that identifies the items in each of the lists, if there is one. @param {any[][]} lists */
export function keyOf(...lists) {
  /** @param {any[]} values */
  const distinct = values => values.every(value => value !== undefined && typeof value !== 'object') && new Set(values).size === values.length;
  return LIST_KEYS.find(key => lists.every(list => distinct(list.map(item => field(item, key)))));
}

/** @type {(before: any, after: any, path: Step[]) => {path: Step[], before: any, after: any}[]} */
function compare(before, after, path) {
  if (before === after) return [];
  if (isMap(before) && isMap(after)) {
    return namesOf(before, after).flatMap(name => compare(field(before, name), field(after, name), [...path, name]));
  }
  if (Array.isArray(before) && Array.isArray(after)) {
    const key = keyOf(before, after);
    // a diff by key cannot show a new order, or where an item was inserted
    if (key && before.filter(item => after.some(other => other[key] === item[key])).every((item, at) => item[key] === after[at][key])) {
      return [...new Set([...before, ...after].map(item => item[key]))]
        .flatMap(value => compare(before.find(item => item[key] === value), after.find(item => item[key] === value), [...path, { key, value }]));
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

/** Computes a JSON merge patch (RFC 7386). @type {(before: object, after: object) => any} */
export function mergePatch(before, after) {
  return Object.fromEntries(namesOf(before, after).flatMap(name => {
    const [old, now] = [field(before, name), field(after, name)];
    if (same(old, now)) return [];
    return [[name, isMap(old) && isMap(now) ? mergePatch(old, now) : now ?? null]];
  }));
}
