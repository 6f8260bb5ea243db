// Admission policy results for existing objects.
import { html, useAsync } from '../ui.js';
import { ask } from '../api/client.js';
import { Badge, Card, Heading, Loaded, Quiet, Reference, SimpleTable } from '../parts/basics.js';
import { t } from '../texts.js';

const TONES = { fail: 'bad', error: 'bad', warn: 'busy' };

const namespacedFirst = (one, other) => !one.object.metadata.namespace - !other.object.metadata.namespace;

function Verdicts({ title, readyMade, namespace }) {
  const scan = useAsync(signal => ask('policies', { readyMade }, signal), []);
  const row = ({ object, policy, status, message }) => [
    html`<${Badge} tone=${TONES[status]}>${t.policies.statuses[status]}<//>`,
    html`<${Reference} to=${{ ...object, ...object.metadata }} />`,
    object.metadata.namespace,
    policy,
    message,
  ];
  const show = ({ policies, objects, findings, leftOut, missed }) => (policies === 0 ? html`<${Quiet}>${t.policies.noPolicies}<//>` : html`
    <${Quiet}>${t.policies.judged(policies, objects)}<//>
    <${SimpleTable} label=${title} columns=${t.policies.columns} empty=${t.policies.allPass}
      rows=${findings.filter(each => !namespace || each.object.metadata.namespace === namespace).sort(namespacedFirst).map(row)} />
    ${leftOut > 0 && html`<${Quiet}>${t.more(leftOut)}<//>`}
    ${missed.map(why => html`<${Quiet}>${t.policies.missed(why)}<//>`)}`);
  return html`<${Card} title=${title} wide><${Loaded} state=${scan} show=${show} forbidden=${html`<${Quiet}>${t.policies.forbidden}<//>`} /><//>`;
}

export default function Policies({ namespace, at }) {
  return html`<${Heading} title=${t.views.policies} note=${namespace || t.allNamespaces} />
    ${at && html`<${Quiet}>${t.time.presentOnly}<//>`}
    <div class="cards">
      <${Verdicts} title=${t.policies.installed} namespace=${namespace} />
      <${Verdicts} title=${t.policies.readyMade} namespace=${namespace} readyMade />
    </div>`;
}
