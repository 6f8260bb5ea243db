// The three-way merge of two concurrent edits of an object. A JSON merge patch would replace the lists that someone else
// has changed, and server-side apply cannot remove a field that another manager owns.
import { essence, field, idOf, isMap, keyOf, same } from './changes.js';

/** @typedef {{start: number, end: number, items: any[]}} Splice replaces the items of a list from `start` to before `end` */

/** Returns the fewest splices that turn one list into another. @param {any[]} before @param {any[]} after */
function splicesBetween(before, after) {
  // the lengths of the longest common subsequences of all suffixes
  const common = Array.from({ length: before.length + 1 }, () => new Uint32Array(after.length + 1));
  for (let i = before.length - 1; i >= 0; i--) {
    for (let j = after.length - 1; j >= 0; j--) common[i][j] = same(before[i], after[j]) ? common[i + 1][j + 1] + 1 : Math.max(common[i + 1][j], common[i][j + 1]);
  }
  /** @type {Splice[]} */
  const splices = [];
  for (let i = 0, j = 0; i < before.length || j < after.length; i++, j++) {
    const [start, from] = [i, j];
    while (!same(before[i], after[j])) {
      if (j === after.length || (i < before.length && common[i + 1][j] >= common[i][j + 1])) i++;
      else j++;
    }
    if (i > start || j > from) splices.push({ start, end: i, items: after.slice(from, j) });
  }
  return splices;
}

/** Without a key, an item is only known to be the same one if it keeps all its plain values. @param {any[]} list @param {Splice} splice */
const editsWithin = (list, { start, end, items }) => end - start === 1 && items.length === 1 && isMap(list[start])
  && Object.entries(list[start]).every(([name, value]) => typeof value === 'object' || field(items[0], name) === value);

/** Adds the missing keys of `other` to `keys`, each at the end or after its predecessor. @param {any[]} keys @param {any[]} other */
function interleaved(keys, other) {
  const all = [...keys];
  other.forEach((key, at) => {
    const isAppended = !other.slice(at).some(later => all.includes(later));
    if (!all.includes(key)) all.splice(isAppended ? all.length : all.indexOf(other[at - 1]) + 1, 0, key);
  });
  return all;
}

/** Returns both edits of `original` as one, and the paths at which they collide. There, `edited` wins. @param {any} original @param {any} edited @param {any} latest */
export function merge(original, edited, latest) {
  /** @type {any[][]} */
  const collisions = [];

  /** @type {(mine: any, path: any[]) => any} */
  const collide = (mine, path) => {
    collisions.push(path);
    return mine;
  };

  /** @type {(sides: any[], path: any[]) => any} */
  const mergeValues = (sides, path) => {
    const [base, mine, theirs] = sides;
    if (same(base, mine)) return theirs;
    if (same(base, theirs) || same(mine, theirs)) return mine;
    // An absent map or list is an empty one, because the server omits those. An absent item is not.
    const present = typeof path.at(-1) === 'string' ? sides.filter(side => side !== undefined && side !== null) : sides;
    const mergeParts = present.every(isMap) ? mergeMaps : present.every(Array.isArray) && mergeLists;
    if (!mergeParts) return collide(mine, path);
    const merged = mergeParts(sides, path);
    return Object.keys(merged).length || (mine && theirs) ? merged : undefined;
  };

  /** @type {(sides: any[], path: any[]) => any} */
  const mergeMaps = (sides, path) => Object.fromEntries([...new Set(sides.flatMap(map => Object.keys(map ?? {})))]
    .map(name => [name, mergeValues(sides.map(map => field(map, name)), [...path, name])])
    .filter(([, value]) => value !== undefined));

  /** @type {(sides: any[], path: any[]) => any[]} */
  const mergeLists = (sides, path) => {
    const lists = sides.map(list => list ?? []);
    const key = keyOf(...lists);
    if (key) return mergeByKey(lists, key, path);
    // two new lists of words, such as commands, are two values
    return lists[0].length || lists.flat().every(isMap) ? mergeByPosition(lists, path) : collide(lists[1], path);
  };

  /** @type {(lists: any[][], key: string, path: any[]) => any[]} */
  const mergeByKey = (lists, key, path) => {
    const [base, mine, theirs] = lists.map(list => list.map(item => idOf(item, key)));
    /** @type {(one: any[], other: any[]) => boolean} */
    const inSameOrder = (one, other) => same(one.filter(value => other.includes(value)), other.filter(value => one.includes(value)));
    const isReordered = !inSameOrder(base, mine);
    if (isReordered && !inSameOrder(base, theirs) && !inSameOrder(mine, theirs)) collisions.push(path);
    return (isReordered ? interleaved(mine, theirs) : interleaved(theirs, mine))
      .map(value => mergeValues(lists.map(list => list.find(item => idOf(item, key) === value)), [...path, { key, value }]))
      .filter(item => item !== undefined);
  };

  /** @type {(lists: any[][], path: any[]) => any[]} */
  const mergeByPosition = ([base, mine, theirs], path) => {
    const mySplices = splicesBetween(base, mine);
    const theirSplices = splicesBetween(base, theirs).filter(splice => !mySplices.some(my => same(my, splice))).filter(splice => {
      const rival = mySplices.find(my => my.start < splice.end && splice.start < my.end);
      if (!rival) return true;
      if (editsWithin(base, rival) && editsWithin(base, splice)) rival.items = [mergeValues([base[rival.start], rival.items[0], splice.items[0]], [...path, rival.start])];
      else collisions.push(path);
      return false;
    });
    return [...theirSplices, ...mySplices].sort((one, other) => one.start - other.start || one.end - other.end)
      .reduceRight((list, { start, end, items }) => list.toSpliced(start, end - start, ...items), base);
  };

  return { merged: mergeValues([essence(original), essence(edited), latest], []), collisions };
}
