// Diffs between two states of an object. A path consists of field names, indexes, and {key, value} for items of keyed lists.

const LIST_KEYS = ['name', 'type', 'containerPort', 'port', 'mountPath', 'key', 'uid'];
const BOOKKEEPING = ['resourceVersion', 'generation', 'managedFields'];

export const isMap = value => value !== null && typeof value === 'object' && !Array.isArray(value);

/** Keys are user data, so `constructor` and `__proto__` must be treated like any other key. */
export const field = (map, name) => (isMap(map) && Object.hasOwn(map, name) ? map[name] : undefined);

const namesOf = (one, other) => [...new Set([...Object.keys(one), ...Object.keys(other)])];

export const without = (map, names) => Object.fromEntries(Object.entries(map ?? {}).filter(([name]) => !names.includes(name)));

/** Returns the field that identifies the items of both lists, if common items keep their order and new ones are appended. */
function keyOf(before, after) {
  return LIST_KEYS.find(key => {
    const [old, now] = [before, after].map(list => list.map(item => field(item, key)));
    const distinct = values => values.every(value => value !== undefined && typeof value !== 'object') && new Set(values).size === values.length;
    return distinct(old) && distinct(now) && old.filter(value => now.includes(value)).every((value, at) => now[at] === value);
  });
}

function compare(before, after, path) {
  if (before === after) return [];
  if (isMap(before) && isMap(after)) {
    return namesOf(before, after).flatMap(name => compare(field(before, name), field(after, name), [...path, name]));
  }
  if (Array.isArray(before) && Array.isArray(after)) {
    const key = keyOf(before, after);
    if (key) {
      const find = (list, value) => list.find(item => item[key] === value);
      return [...new Set([...before, ...after].map(item => item[key]))]
        .flatMap(value => compare(find(before, value), find(after, value), [...path, { key, value }]));
    }
    if (before.length === after.length && before.every((item, at) => !compare(item, after[at], []).length)) return [];
  }
  // a new map is diffed key by key, so that it merges with keys that others added
  if (before === undefined && isMap(after) && Object.keys(after).length && typeof path.at(-1) === 'string') return compare({}, after, path);
  return [{ path, before, after }];
}

const essence = object => ({ ...object, metadata: without(object.metadata, BOOKKEEPING) });

/** Returns `{path, before, after}` for each changed field, ignoring server-maintained metadata. */
export const changesBetween = (before, after) => compare(essence(before), essence(after), []);

function replaced(within, [step, ...rest], value) {
  const next = old => (rest.length ? replaced(old, rest, value) : value);
  if (typeof step === 'string') {
    const old = field(within, step);
    if (old === undefined && value === undefined) return within;
    const now = next(old);
    return now === undefined ? without(within, [step]) : { ...(isMap(within) && within), [step]: now };
  }
  const list = Array.isArray(within) ? within : [];
  const at = list.findIndex(item => field(item, step.key) === step.value);
  if (at < 0) return value === undefined ? list : [...list, next({ [step.key]: step.value })];
  return list.with(at, next(list[at])).filter(item => item !== undefined);
}

export const withChanges = (object, changes) => changes.reduce((state, { path, after }) => replaced(state, path, after), object);

export function pathText(path) {
  const text = step => {
    if (typeof step === 'number') return `[${step}]`;
    if (typeof step !== 'string') return `[${step.key}=${step.value}]`;
    return /^[\w-]+$/.test(step) ? `.${step}` : `[${JSON.stringify(step)}]`;
  };
  return path.map(text).join('').replace(/^\./, '');
}

/** Returns whether two changes affect the same field, or one contains the other. */
export function overlap(one, other) {
  const length = Math.min(one.path.length, other.path.length);
  return pathText(one.path.slice(0, length)) === pathText(other.path.slice(0, length));
}

/** Computes a JSON merge patch (RFC 7386). */
export function mergePatch(before, after) {
  return Object.fromEntries(namesOf(before, after).flatMap(name => {
    const [old, now] = [field(before, name), field(after, name)];
    if (!compare(old, now, []).length) return [];
    return [[name, isMap(old) && isMap(now) ? mergePatch(old, now) : now ?? null]];
  }));
}

/** Counters maintained by controllers, which must not be rolled back. */
const COUNTERS = ['deployment.kubernetes.io/revision', 'deprecated.daemonset.template.generation'];

/** Returns the edit that restores a past state, except for status and identity. `current` is undefined if the object was deleted. */
export function restored(past, current) {
  const { name, namespace, labels } = past.metadata;
  const counters = Object.entries(current?.metadata.annotations ?? {}).filter(([key]) => COUNTERS.includes(key));
  const annotations = { ...without(past.metadata.annotations, COUNTERS), ...Object.fromEntries(counters) };
  const metadata = {
    ...(current ? without(current.metadata, ['labels', 'annotations']) : { name, namespace }),
    ...(labels && { labels }),
    ...(Object.keys(annotations).length && { annotations }),
  };
  return { ...without(past, ['status']), metadata, ...(current?.status && { status: current.status }) };
}
