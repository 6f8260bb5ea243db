import { html, useMemo } from '../ui.js';
import { Editor } from '../object/editor.js';
import { Heading } from '../parts/basics.js';
import { go, objectLink } from '../route.js';
import { t } from '../texts.js';

export default function Create({ kind, namespace, at }) {
  const skeleton = useMemo(() => ({
    apiVersion: kind.apiVersion,
    kind: kind.kind,
    metadata: { name: '', ...(kind.namespaced && { namespace: namespace || 'default' }) },
  }), []);
  return html`<${Heading} title=${t.editor.create(kind.kind)} />
    <${Editor} kind=${kind} object=${skeleton} at=${at} isNew focus onSaved=${({ metadata }) => go(objectLink(kind.id, metadata.namespace, metadata.name))} />`;
}
