// The schemas of kinds, from OpenAPI v3.
import { json } from './client.js';

/** Resolves to a function that returns the schema at a path of field names and list indexes, or undefined. */
export async function loadSchema(kind, signal) {
  const { components: { schemas } } = await json(`/openapi/v3${kind.base}`, { signal });
  const resolve = schema => {
    const reference = schema?.$ref ?? schema?.allOf?.[0]?.$ref;
    return reference ? { ...schemas[reference.split('/').pop()], ...(schema.description && { description: schema.description }) } : schema;
  };
  const isThis = each => each.group === kind.group && each.version === kind.version && each.kind === kind.kind;
  const root = Object.values(schemas).find(schema => schema['x-kubernetes-group-version-kind']?.some(isThis));
  const below = (schema, step) => {
    if (typeof step === 'number') return schema?.items;
    return Object.hasOwn(schema?.properties ?? {}, step) ? schema.properties[step] : schema?.additionalProperties;
  };
  return path => path.reduce((schema, step) => resolve(below(schema, step)), root);
}
