// An object's summary and diagnosis.
import { html, useState } from '../ui.js';
import { TO_READ_CLUSTER, useAllowed } from '../api/access.js';
import { url } from '../api/client.js';
import { isCustom } from '../api/kinds.js';
import { hasExplanations } from '../api/session.js';
import { isMap } from '../model/changes.js';
import { clock, itemsOf, quantity, selectorText, toneOf, toneOfCondition } from '../model/format.js';
import { masked } from '../model/secret.js';
import { Ago, Badge, Card, Facts, Quiet, Reference, SimpleTable } from '../parts/basics.js';
import { Usage, limitsOf } from '../parts/chart.js';
import { Explanation } from '../parts/explanation.js';
import { link } from '../route.js';
import { t } from '../texts.js';
import { Autoscaler } from './autoscaler.js';
import { BackupProof, BackupRuns } from './backups.js';
import { CronJob } from './cronjob.js';
import { CustomResource } from './custom.js';
import { useEvents } from './events.js';
import { Ingress } from './ingress.js';
import { Claims, Environment, Network, containersOf } from './pod.js';
import { Reconciles } from './reconciles.js';
import { Secret } from './secret.js';
import { OwnedPods, Pods, Rollout, requestsOf } from './workload.js';

const LONGEST_ANNOTATION = 200;
const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

function Pairs({ pairs }) {
  const cut = value => (value.length > LONGEST_ANNOTATION ? `${value.slice(0, LONGEST_ANNOTATION)}…` : value);
  return html`<ul class="chips">${Object.entries(pairs).map(([key, value]) => html`<li>${key}=${key === LAST_APPLIED ? '…' : cut(value)}</li>`)}</ul>`;
}

/** With `folded`, the annotations start collapsed, because operators keep their own state in them. */
function Metadata({ object: { apiVersion, kind, metadata }, folded }) {
  const annotations = metadata.annotations && html`<${Pairs} pairs=${metadata.annotations} />`;
  const owners = metadata.ownerReferences?.map(owner => html`<div><${Reference} to=${owner} namespace=${metadata.namespace} /></div>`);
  return html`<${Card} title=${t.summary.metadata}><${Facts} facts=${[
    [t.summary.kind, `${kind} (${apiVersion})`],
    [t.summary.created, metadata.creationTimestamp && html`<${Ago} time=${metadata.creationTimestamp} />`],
    [t.summary.revision, metadata.resourceVersion],
    [t.summary.owners, owners],
    [t.summary.finalizers, metadata.finalizers?.join(', ')],
    [t.summary.labels, metadata.labels && html`<${Pairs} pairs=${metadata.labels} />`],
    [t.summary.annotations, annotations && folded ? html`<details><summary>${t.tree.items(Object.keys(metadata.annotations).length)}</summary>${annotations}</details>` : annotations],
  ]} /><//>`;
}

function Conditions({ object }) {
  const rows = itemsOf(object.status?.conditions).map(each => [
    each.type,
    html`<${Badge} tone=${toneOfCondition(each)}>${each.status}<//>`,
    html`${each.reason} <span class="quiet message">${each.message}</span>`,
  ]);
  return rows.length > 0 && html`<${Card} title=${t.summary.conditions}>
    <${SimpleTable} label=${t.summary.conditions} columns=${t.summary.conditionColumns} rows=${rows} stacks /><//>`;
}

function Why({ title = t.why.title, topic, object: { metadata }, at, ...more }) {
  return hasExplanations() && html`<${Card} title=${title} wide>${at
    ? html`<${Quiet}>${t.why.past}<//>`
    : html`<${Explanation} topic=${topic} query=${{ namespace: metadata.namespace, name: metadata.name }} version=${metadata.resourceVersion} ...${more} />`}<//>`;
}

/** Unlike the explanation, Events need no permission outside the namespace. */
function LatestEvent({ object, otherwise }) {
  const { events, loading } = useEvents(object);
  return loading ? t.loading : events[0]?.message ?? otherwise;
}

function ofClaim(props) {
  const { spec, status } = props.object;
  const fallback = status?.phase === 'Pending' && html`<${LatestEvent} object=${props.object} otherwise=${t.why.unbound(spec.storageClassName)} />`;
  return html`<${Why} topic="claim" folded fallback=${fallback} ...${props} />
    <${Card} title=${t.claim.title}><${Facts} facts=${[
      [t.summary.status, status?.phase && html`<${Badge} tone=${toneOf(status.phase)}>${status.phase}<//>`],
      [t.claim.class, spec.storageClassName],
      [t.claim.requested, spec.resources?.requests?.storage],
      [t.claim.capacity, status?.capacity?.storage],
      [t.claim.accessModes, spec.accessModes?.join(', ')],
    ]} />${status?.phase === 'Pending' && spec.storageClassName && html`<${Quiet}>${t.claim.changeClass}<//>`}<//>`;
}

function Quota({ object: { spec, status } }) {
  const row = ([name, hard]) => {
    const used = status?.used?.[name];
    return [name, used ?? t.quota.unknown, hard, used !== undefined && html`<progress aria-label=${name} max=${quantity(hard) || 1} value=${quantity(used)} />`];
  };
  return html`<${Card} title=${t.quota.title} wide>
    <${SimpleTable} label=${t.quota.title} columns=${t.quota.columns} rows=${Object.entries(spec?.hard ?? {}).map(row)} empty=${t.quota.none} /><//>`;
}

function useExplainsCluster() {
  return useAllowed({ allowed: TO_READ_CLUSTER }).allowed && hasExplanations();
}

function Containers({ object: { spec, status = {} } }) {
  const statuses = [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])];
  const row = ({ name, image }) => {
    const { state = {}, lastState = {}, restartCount } = statuses.find(each => each.name === name) ?? {};
    const word = state.running ? 'Running' : (state.waiting ?? state.terminated)?.reason ?? 'Pending';
    const last = state.terminated ?? lastState.terminated;
    return [name, image, html`<${Badge} tone=${toneOf(word)}>${word}<//>`, restartCount, last && t.summary.lastEnd(last.reason, last.exitCode, clock(last.finishedAt))];
  };
  return html`<${Card} title=${t.summary.containers} wide>
    <${SimpleTable} label=${t.summary.containers} columns=${t.summary.containerColumns} rows=${containersOf(spec).map(row)} /><//>`;
}

/** The scheduling explanation is loaded on demand, because it lists all pods and nodes. */
function Placement({ object: { metadata: { namespace, name }, spec }, at }) {
  const [open, setOpen] = useState(false);
  const explains = useExplainsCluster();
  return html`<${Card} title=${t.why.placement} wide>
    <div class="tools"><${Reference} to=${{ kind: 'Node', name: spec.nodeName }} />
      ${!at && explains && html`<button class="link" aria-expanded=${open} onClick=${() => setOpen(!open)}>${t.why.thisNode}</button>
        <a href=${link(['connection'], { ns: namespace, from: name })}>${t.why.connectFrom}</a>`}</div>
    ${open && !at && html`<${Explanation} topic="schedule" query=${{ namespace, name }} />`}
  <//>`;
}

function Data({ object: { data = {} } }) {
  return html`<${Card} title=${t.summary.data} wide>
    <${Facts} facts=${Object.entries(data).map(([key, value]) => [key, html`<code class="message">${value}</code>`])} /><//>`;
}

function ofPod(props) {
  const { metadata, spec, status } = props.object;
  const scheduled = itemsOf(status?.conditions).find(each => each.type === 'PodScheduled');
  return html`<${Why} topic="pod" folded every=${status?.phase === 'Pending' ? 5000 : 0} fallback=${scheduled?.message} ...${props} />
    ${!spec.nodeName && html`<${Why} title=${t.why.scheduling} topic="schedule" fallback=${scheduled?.message} ...${props} />`}
    <${Containers} ...${props} />
    <${Network} ...${props} />
    <${Claims} ...${props} />
    <${Environment} ...${props} />
    <${Usage} path=${`namespaces/${metadata.namespace}/pods/${metadata.name}`} limits=${requestsOf([props.object])} />
    ${spec.nodeName && html`<${Placement} ...${props} />`}`;
}

function ofNode(props) {
  const { metadata, spec = {}, status } = props.object;
  const taint = ({ key, value, effect }) => html`<li>${key}${value && `=${value}`}:${effect}</li>`;
  return html`<${Why} topic="node" folded ...${props} />
    <${Card} title=${t.node.title} wide><${Facts} facts=${[
      [t.why.scheduling, html`<${Badge} tone=${spec.unschedulable ? 'busy' : 'good'}>${spec.unschedulable ? t.node.cordoned : t.node.schedulable}<//>`],
      [t.node.taints, spec.taints && html`<ul class="chips">${spec.taints.map(taint)}</ul>`],
      [t.node.addresses, status?.addresses?.map(each => `${each.address} (${each.type})`).join(', ')],
      [t.node.kubelet, status?.nodeInfo?.kubeletVersion],
      [t.node.runtime, status?.nodeInfo?.containerRuntimeVersion],
    ]} /><//>
    <${Usage} path=${`nodes/${metadata.name}`} limits=${limitsOf(t.usage.allocatable, name => quantity(status?.allocatable?.[name]))} />
    <${Pods} at=${props.at} fieldSelector=${`spec.nodeName=${metadata.name}`} />`;
}

function ofSelectingPods({ object: { metadata: { namespace }, spec }, at }) {
  const labelSelector = isMap(spec?.selector) && selectorText(spec.selector);
  return labelSelector && html`<${Pods} at=${at} namespace=${namespace} labelSelector=${labelSelector} />
    <${Usage} path=${url(`namespaces/${namespace}/pods`, { labelSelector })} />`;
}

function Service(props) {
  const explains = useExplainsCluster();
  const { metadata: { namespace, name }, spec } = props.object;
  const explain = port => link(['connection'], { ns: namespace, to: `${name}:${port.port}`, protocol: port.protocol });
  const rows = (spec.ports ?? []).map(port => [
    `${spec.clusterIP}:${port.port}/${port.protocol}`, port.targetPort, ...(explains ? [html`<a href=${explain(port)}>${t.why.connectTo}</a>`] : []),
  ]);
  return html`${rows.length > 0 && html`<${Card} title=${t.summary.ports} wide><${SimpleTable} label=${t.summary.ports} columns=${t.summary.portColumns.slice(0, rows[0].length)} rows=${rows} /><//>`}
    ${ofSelectingPods(props)}`;
}

const ofWorkload = props => html`<${OwnedPods} ...${props} />`;
const withRollout = props => html`<${Rollout} ...${props} />${ofWorkload(props)}`;

const CARDS = new Map(Object.entries({
  pods: ofPod,
  nodes: ofNode,
  services: props => html`<${Service} ...${props} />`,
  configmaps: props => html`<${Data} ...${props} />`,
  secrets: props => html`<${Secret} ...${props} />`,
  persistentvolumeclaims: ofClaim,
  resourcequotas: props => html`<${Quota} ...${props} />`,
  'deployments.apps': withRollout,
  'statefulsets.apps': withRollout,
  'daemonsets.apps': withRollout,
  'replicasets.apps': ofWorkload,
  'jobs.batch': ofWorkload,
  'ingresses.networking.k8s.io': props => html`<${Ingress} ...${props} />`,
  'cronjobs.batch': props => html`<${CronJob} ...${props} />`,
  'autoscalers.davit.io': props => html`<${Autoscaler} ...${props} /><${Why} topic="davit-autoscaler" every=${15_000} ...${props} />`,
  'horizontalpodautoscalers.autoscaling': props => html`<${Autoscaler} ...${props} /><${Why} topic="autoscaler" every=${15_000} ...${props} />`,
  'backups.davit.io': props => html`<${BackupRuns} namespace=${props.namespace} backup=${props.name} at=${props.at} />`,
  'backupruns.davit.io': props => html`<${BackupProof} run=${props.object} />`,
}));

export function Summary(props) {
  const { kind, object } = props;
  const mayHaveOperator = isCustom(kind) || object.metadata.annotations?.['davit.io/explain'];
  return html`<div class="cards">
    ${CARDS.get(kind.id)?.(props) ?? (isCustom(kind) && html`<${CustomResource} ...${props} />`)}
    <${Conditions} object=${object} />
    <${Metadata} object=${masked(kind, object)} folded=${isCustom(kind)} />
    ${mayHaveOperator && html`<${Reconciles} ...${props} />`}
  </div>`;
}
