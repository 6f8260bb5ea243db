// What the schema of a kind tells a user: the fields to fill in, and the mistakes in an object.
import { t } from '../texts.js';
import { field, isMap, pathText } from './changes.js';
import { toYaml } from './yaml.js';

/** @typedef {(string | number)[]} Path @typedef {(path: Path) => any} SchemaAt */

const SET_BY_OTHERS = ['apiVersion', 'kind', 'metadata', 'status'];

/** More optional fields than this would bury the required ones. */
const MAX_OPTIONAL = 20;

/** A schema may refer to itself. */
const MAX_DEPTH = 8;

/** Returns the first paragraph of a field's description and its type, as lines of comment. @param {any} schema */
function commentOn({ description = '', type, enum: choices }) {
  const hint = choices ? t.schema.oneOf(choices.join(', ')) : field(t.schema.hints, type);
  const text = [description.split('\n\n')[0].replace(/\s*More info:.*/s, ''), hint].join(' ').replace(/\s+/g, ' ');
  return (text.match(/\S.{0,70}(?=\s|$)|\S+/g) ?? []).map(line => `# ${line.trimEnd()}`);
}

/** A required value stays empty, so that the server asks for it instead of accepting a guess. @type {(schemaAt: SchemaAt, path: Path) => string[]} */
function fieldLines(schemaAt, path) {
  const schema = schemaAt(path) ?? {};
  const isList = schema.type === 'array';
  const members = path.length < MAX_DEPTH ? memberLines(schemaAt, isList ? [...path, 0] : path) : [];
  const value = schema.default === undefined || schema.default === '' || typeof schema.default === 'object' ? '' : toYaml(schema.default).trim();
  const name = toYaml(path.at(-1)).trim();
  if (!members.length) return [...commentOn(schema), `${name}: ${schema.type === 'object' ? '{}' : value}`];
  const first = isList ? members.findIndex(line => !line.startsWith('#')) : -1;
  return [...commentOn(schema), `${name}:`, ...members.map((line, at) => (at === first ? '- ' : '  ') + line)];
}

/** Lists the required fields of a map. The optional ones of the spec, or of a kind without one, follow as comments. @type {(schemaAt: SchemaAt, path: Path) => string[]} */
function memberLines(schemaAt, path) {
  const { properties = {}, required = [] } = schemaAt(path) ?? {};
  const names = Object.keys(properties).filter(name => path.length > 0 || !SET_BY_OTHERS.includes(name));
  const { true: wanted = [], false: optional = [] } = Object.groupBy(names, name => String(name === 'spec' || required.includes(name)));
  const isMain = path.length ? String(path) === 'spec' : !names.includes('spec');
  return [
    ...wanted.flatMap(name => fieldLines(schemaAt, [...path, name])),
    ...(isMain && optional.length <= MAX_OPTIONAL ? optional : []).flatMap(name => [...commentOn(schemaAt([...path, name]) ?? {}), `#${name}: `]),
  ];
}

/** Returns the YAML with which a new object starts, after its metadata. @param {SchemaAt} schemaAt */
export const templateOf = schemaAt => memberLines(schemaAt, []).map(line => `${line}\n`).join('');

/** @type {Record<string, (value: any) => boolean>} */
const TYPES = {
  string: value => typeof value === 'string',
  boolean: value => typeof value === 'boolean',
  integer: value => typeof value === 'bigint' || Number.isInteger(value),
  number: value => typeof value === 'bigint' || typeof value === 'number',
  array: Array.isArray,
  object: isMap,
};

/** Names each unknown field and each value of a wrong type, with the remedy. It quotes no value. @type {(schemaAt: SchemaAt, value: any, path?: Path) => string[]} */
export function mistakesIn(schemaAt, value, path = []) {
  const schema = schemaAt(path);
  if (!isMap(schema) || value === null || value === undefined || schema.format === 'int-or-string') return [];
  if (TYPES[schema.type]?.(value) === false) {
    const remedy = typeof value === 'object' ? '' : schema.type === 'string' ? t.schema.quote : typeof value === 'string' && !['array', 'object'].includes(schema.type) ? t.schema.unquote : '';
    return [`${t.schema.wrongType(pathText(path), field(t.schema.types, schema.type))} ${remedy}`.trim()];
  }
  if (Array.isArray(value)) return value.flatMap((item, at) => mistakesIn(schemaAt, item, [...path, at]));
  const isClosed = schema.properties && !schema.additionalProperties && !schema['x-kubernetes-preserve-unknown-fields'];
  return Object.entries(isMap(value) ? value : {}).flatMap(([name, member]) =>
    (isClosed && !Object.hasOwn(schema.properties, name) ? [t.schema.unknown(pathText([...path, name]))] : mistakesIn(schemaAt, member, [...path, name])));
}
