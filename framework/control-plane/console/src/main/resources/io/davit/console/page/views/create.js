import { html, isTransient, useAsync, useMemo } from '../ui.js';
import { loadSchema } from '../api/schema.js';
import { templateOf } from '../model/schema.js';
import { Editor } from '../object/editor.js';
import { Heading, Loaded, Quiet } from '../parts/basics.js';
import { go, objectLink } from '../route.js';
import { t } from '../texts.js';

/** @param {{kind: import('../api/write.js').Kind, namespace: string, at?: number}} props */
export default function Create({ kind, namespace, at }) {
  const skeleton = useMemo(() => ({
    apiVersion: kind.apiVersion,
    kind: kind.kind,
    metadata: { name: '', ...(kind.namespaced && { namespace: namespace || 'default' }) },
  }), []);
  // a kind whose schema is not published starts with its metadata
  const template = useAsync((/** @type {AbortSignal} */ signal) => loadSchema(kind, signal).then(
    schemaAt => ({ text: templateOf(schemaAt), description: schemaAt([])?.description }),
    error => (isTransient(error) ? Promise.reject(error) : { text: '' })), []);
  /** @param {any} created */
  const open = ({ metadata }) => go(objectLink(kind.id, metadata.namespace, metadata.name));
  /** @param {{text: string, description?: string}} loaded */
  const show = ({ text, description }) => html`${description && html`<${Quiet}>${description}<//>`}
    <${Editor} kind=${kind} object=${skeleton} template=${text} at=${at} isNew focus onSaved=${open} />`;
  return html`<${Heading} title=${t.editor.create(kind.kind)} /><${Loaded} state=${template} show=${show} />`;
}
