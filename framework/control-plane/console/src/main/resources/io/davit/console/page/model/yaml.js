// YAML support for the editor: parsing, the field on each line, and its field managers.
import { FAILSAFE_SCHEMA, Type, dump, loadAll, types } from '../lib/js-yaml.js';
import { t } from '../texts.js';
import { field, isMap } from './changes.js';

// kubectl reads YAML 1.1 with Go's number syntax, and keeps timestamps as strings. js-yaml's own scalars are those of YAML 1.2.
const TRUE = /^(y|Y|yes|Yes|YES|true|True|TRUE|on|On|ON)$/;
const FALSE = /^(n|N|no|No|NO|false|False|FALSE|off|Off|OFF)$/;
const INTEGER = /^([-+]?)(0x[\da-f]+|0o?[0-7]*|0b[01]+|[1-9]\d*)(?<!o)$/i;
const FLOAT = /^[-+]?(\.\d+|\d+(\.\d*)?)(e[-+]?\d+)?$/i;
const NOT_FINITE = /^([-+]?\.(inf|Inf|INF)|\.(nan|NaN|NAN))$/;

const digitsOf = text => (/^[-+\d]/.test(text) ? text.replaceAll('_', '') : text);

/** An integer that a Number would round is a BigInt. `defaultMode: 0644` is octal. */
function toInteger(text) {
  const [, sign, digits] = INTEGER.exec(digitsOf(text));
  const value = BigInt(digits.replace(/^0(?=\d)/, '0o')) * (sign === '-' ? -1n : 1n);
  return Number.isSafeInteger(Number(value)) ? Number(value) : value;
}

/** Beyond 64 bits, decimal digits are a float, and others, such as a hexadecimal hash, are a string. */
const isInteger = text => INTEGER.test(digitsOf(text)) && toInteger(text) >= -(2n ** 63n) && toInteger(text) < 2n ** 64n;

function toFloat(text) {
  if (NOT_FINITE.test(text)) throw new Error(t.editor.notFinite);
  return Number(digitsOf(text));
}

const scalar = (type, options) => new Type(type.tag, { ...type.options, ...options });

const SCALARS = [
  types.null,
  scalar(types.bool, { resolve: text => TRUE.test(text) || FALSE.test(text), construct: text => TRUE.test(text) }),
  scalar(types.int, { resolve: isInteger, construct: toInteger, predicate: value => typeof value === 'bigint' || types.int.predicate(value) }),
  scalar(types.float, { resolve: text => NOT_FINITE.test(text) || (FLOAT.test(digitsOf(text)) && Number.isFinite(Number(digitsOf(text)))), construct: toFloat }),
];

const OUTPUT_SCHEMA = FAILSAFE_SCHEMA.extend({ implicit: [...SCALARS, types.timestamp, types.merge] });

export const toYaml = value => dump(value, { schema: OUTPUT_SCHEMA, lineWidth: -1, noArrayIndent: true, noRefs: true });

/** Stands for an unquoted `<<`. In kubectl, unlike in js-yaml, merged keys replace the keys before them. */
const MERGE = `<<${Math.random()}`;

const SCHEMA = FAILSAFE_SCHEMA.extend({ implicit: [...SCALARS, new Type('!merge', { kind: 'scalar', resolve: text => text === '<<', construct: () => MERGE })] });

function withMerges(value) {
  if (Array.isArray(value)) return value.map(withMerges);
  if (!isMap(value)) return value === MERGE ? '<<' : value;
  // JavaScript moves numeric keys to the front, but they usually follow the merge
  const entries = Object.entries(value).sort(([one], [other]) => /^\d+$/.test(one) - /^\d+$/.test(other));
  return Object.fromEntries(entries.flatMap(([name, member]) => {
    if (name !== MERGE) return [[name, withMerges(member)]];
    const sources = [withMerges(member)].flat();
    if (!sources.every(isMap)) throw new Error(t.editor.notMergeable);
    return sources.reverse().flatMap(Object.entries);
  }));
}

/** The API server accepts no larger request. */
const MAX_ALIASED_LENGTH = 3 << 20;

/** Returns a parser listener that limits what aliases expand to. js-yaml does not, so a few lines could freeze the page. */
function aliasLimit() {
  let length = 0;
  return (event, { kind, result }) => {
    if (event === 'close' && kind === null) length += JSON.stringify(result).length;
    if (length > MAX_ALIASED_LENGTH) throw new Error(t.editor.tooManyAliases);
  };
}

export function fromYaml(text) {
  const [value, ...others] = loadAll(text.replace(/^\uFEFF/, ''), { schema: SCHEMA, listener: aliasLimit() }).filter(document => document !== null).map(withMerges);
  if (others.length) throw new Error(t.editor.severalObjects);
  if (!isMap(value) || !isMap(value.metadata)) throw new Error(t.editor.noObject);
  return value;
}

const KEY = /^("(?:[^"\\]|\\.)*"|'(?:[^']|'')*'|[^\s"'#{[].*?):(?:\s+(.*))?$/;

/**
 * Returns for each line: `parent`, the path of the enclosing map; `path`, the same plus the line's key; `keyStart` and `keyEnd`; and `isText` inside a
 * block scalar. It relies on indentation only, so it also works on invalid YAML while the user is typing.
 */
export function outline(lines) {
  const open = [];
  let textBelow = -1;
  const path = () => open.map(each => each.step);
  return lines.map(line => {
    let column = line.search(/\S|$/);
    if (textBelow >= 0 && (column > textBelow || !line.trim())) return { path: path(), parent: path(), isText: true };
    textBelow = -1;
    if (!line.trim() || line[column] === '#') {
      const parent = open.filter(each => each.column < column).map(each => each.step);
      return { parent, path: parent, keyStart: column, keyEnd: column };
    }
    for (let dash; (dash = /^-(\s+|$)/.exec(line.slice(column))); column += dash[0].length) {
      while (open.at(-1)?.column > column) open.pop();
      const sibling = open.at(-1)?.column === column && typeof open.at(-1).step === 'number' ? open.pop() : undefined;
      open.push({ column, step: sibling ? sibling.step + 1 : 0 });
    }
    while (open.at(-1)?.column >= column) open.pop();
    const parent = path();
    const [, key, value = key ? '' : line.slice(column)] = KEY.exec(line.slice(column)) ?? [];
    if (key) open.push({ column, step: key.replace(/^(["'])(.*)\1$/, '$2') });
    if (/^[|>][-+\d]*$/.test(value)) textBelow = open.at(-1)?.column ?? 0;
    return { parent, path: path(), keyStart: column, keyEnd: column + (key?.length ?? 0) };
  });
}

function itemFields(fields, item) {
  const isOfItem = name => {
    if (name.startsWith('v:')) return name.slice(2) === JSON.stringify(item);
    return name.startsWith('k:') && Object.entries(JSON.parse(name.slice(2))).every(([key, value]) => field(item, key) === value);
  };
  return fields[Object.keys(fields).find(isOfItem)];
}

function owns(fields, value, path) {
  for (const [depth, step] of path.entries()) {
    // the owner of an atomic map or list owns everything in it
    if (depth > 0 && !Object.keys(fields).length) return true;
    value = typeof step === 'number' ? value?.[step] : field(value, step);
    fields = typeof step === 'number' ? itemFields(fields, value) : fields[`f:${step}`];
    if (!fields) return false;
  }
  return path.length > 0 && (!Object.keys(fields).length || '.' in fields);
}

/** Returns the field managers of the value at a path. */
export function ownersOf(managedFields, object, path) {
  return [...new Set(managedFields.filter(entry => owns(entry.fieldsV1 ?? {}, object, path)).map(entry => entry.manager))];
}

/** Returns `{start, choices}`: the completions at a column, which replace the text from `start`. */
export function completions(schemaAt, places, lines, row, column) {
  const place = places[row];
  if (place.isText) return { choices: [] };
  const typed = lines[row].slice(place.keyStart, column);
  const starting = (names, prefix) => names.filter(name => name.toLowerCase().startsWith(prefix.toLowerCase()));
  if (place.keyEnd > place.keyStart) {
    const [, prefix] = /^[^:]+: +(\w*)$/.exec(typed) ?? [];
    const schema = schemaAt(place.path);
    const values = schema?.type === 'boolean' ? ['true', 'false'] : (schema?.enum ?? []).map(String);
    const choices = prefix === undefined ? [] : starting(values, prefix).filter(name => name !== prefix);
    return { start: column - (prefix?.length ?? 0), choices: choices.map(name => ({ name, text: name })) };
  }
  if (!/^\w*$/.test(typed)) return { choices: [] };
  const here = JSON.stringify(place.parent);
  const present = places.filter(other => other.keyEnd > other.keyStart && JSON.stringify(other.parent) === here).map(other => other.path.at(-1));
  const names = starting(Object.keys(schemaAt(place.parent)?.properties ?? {}), typed).filter(name => !present.includes(name));
  const choice = name => {
    const { type = 'object', description } = schemaAt([...place.parent, name]) ?? {};
    const indent = ' '.repeat(place.keyStart);
    return { name, type, description, text: name + ({ object: `:\n${indent}  `, array: `:\n${indent}- ` }[type] ?? ': ') };
  };
  return { start: Math.min(place.keyStart, column), choices: names.map(choice) };
}
