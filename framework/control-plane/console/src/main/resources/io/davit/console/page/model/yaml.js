// YAML support for the editor: parsing, the field on each line, and its field managers.
import { CORE_SCHEMA, DEFAULT_SCHEMA, Type, dump, load, types } from '../lib/js-yaml.js';
import { t } from '../texts.js';
import { field, isMap } from './changes.js';

/** An integer that a Number would round is a BigInt. As in kubectl, `defaultMode: 0644` is octal. */
const INTEGER = new Type(types.int.tag, {
  ...types.int.options,
  predicate: value => typeof value === 'bigint' || types.int.predicate(value),
  construct(text) {
    const value = /^0[0-7]+$/.test(text) ? parseInt(text, 8) : types.int.construct(text);
    return !Number.isSafeInteger(value) && /^[-+]?[1-9]\d*$/.test(text) ? BigInt(text) : value;
  },
});

const OUTPUT_SCHEMA = DEFAULT_SCHEMA.extend({ implicit: [INTEGER] });

export const toYaml = value => dump(value, { schema: OUTPUT_SCHEMA, lineWidth: -1, noArrayIndent: true, noRefs: true });

/** Parses like kubectl: timestamps stay strings. */
const SCHEMA = CORE_SCHEMA.extend({ implicit: [INTEGER] });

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
  const value = load(text.replace(/^\uFEFF/, ''), { schema: SCHEMA, listener: aliasLimit() });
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
