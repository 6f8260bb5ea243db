// The summary of a custom resource that has no view of its own: its health, its spec, its status and its dependents.
import { html } from '../ui.js';
import { isMap, without } from '../model/changes.js';
import { healthOf } from '../model/format.js';
import { toYaml } from '../model/yaml.js';
import { Badge, Card, Facts } from '../parts/basics.js';
import { t } from '../texts.js';
import { Dependents } from './graph.js';

/** @param {{title: string, fields: object}} props */
function Fields({ title, fields }) {
  const facts = Object.entries(fields).map(([name, value]) => [name, html`<code class="message">${typeof value === 'string' ? value : toYaml(value).trimEnd()}</code>`]);
  return facts.length > 0 && html`<${Card} title=${title}><${Facts} facts=${facts} /><//>`;
}

/** @param {{object: any, at?: number}} props */
export function CustomResource({ object, at }) {
  const { tone, text, message } = /** @type {{tone?: string, text?: string, message?: string}} */ (healthOf(object));
  const spec = isMap(object.spec) ? object.spec : without(object, ['apiVersion', 'kind', 'metadata', 'status']);
  return html`${text && html`<p class="verdict wide" role="status"><${Badge} tone=${tone}>${text}<//> ${message}</p>`}
    <${Fields} title=${t.summary.spec} fields=${spec} />
    <${Fields} title=${t.summary.status} fields=${isMap(object.status) ? without(object.status, ['conditions', 'observedGeneration']) : {}} />
    <${Dependents} object=${object} version=${`${object.metadata.generation} ${text}`} at=${at} />`;
}
