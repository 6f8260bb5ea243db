// The addresses, ports and environment variables of a pod.
import { html } from '../ui.js';
import { Card, Facts, Reference, SimpleTable } from '../parts/basics.js';
import { t } from '../texts.js';

export const containersOf = spec => [...(spec.initContainers ?? []), ...spec.containers];

export function Network({ object: { spec, status = {} } }) {
  const ports = containersOf(spec).flatMap(container => (container.ports ?? []).map(port => html`<div>${t.pod.port(port, container.name)}</div>`));
  return html`<${Card} title=${t.pod.network} wide><${Facts} facts=${[
    [t.pod.ip, status.podIPs?.map(each => each.ip).join(', ') || t.pod.noIp],
    [t.pod.hostIp, status.hostIP],
    [t.pod.hostNetwork, spec.hostNetwork && t.pod.yes],
    [t.summary.ports, ports.length > 0 && ports],
  ]} /><//>`;
}

/** A PVC's summary says why it keeps its pod waiting. */
export function Claims({ object: { metadata: { namespace }, spec } }) {
  const names = (spec.volumes ?? []).flatMap(volume => volume.persistentVolumeClaim?.claimName ?? []);
  return names.length > 0 && html`<${Card} title=${t.pod.claims}>
    ${names.map(name => html`<p><${Reference} to=${{ kind: 'PersistentVolumeClaim', name }} namespace=${namespace} /></p>`)}<//>`;
}

/** References are shown as links and never resolved, so that no value of a Secret appears. */
export function Environment({ object: { metadata: { namespace }, spec } }) {
  const source = (text, secret, configMap) =>
    html`${text} <${Reference} to=${{ kind: secret ? 'Secret' : 'ConfigMap', name: (secret ?? configMap).name }} namespace=${namespace} />`;
  const valueOf = ({ value, valueFrom }) => {
    if (!valueFrom) return html`<code class="message">${value}</code>`;
    const { secretKeyRef, configMapKeyRef, fieldRef, resourceFieldRef } = valueFrom;
    if (secretKeyRef ?? configMapKeyRef) return source(t.pod.key((secretKeyRef ?? configMapKeyRef).key), secretKeyRef, configMapKeyRef);
    return fieldRef ?? resourceFieldRef ? t.pod.field(fieldRef?.fieldPath ?? resourceFieldRef.resource) : valueFrom;
  };
  const rows = containersOf(spec).flatMap(({ name, envFrom = [], env = [] }) => [
    ...envFrom.map(each => [name, html`<code>${each.prefix}*</code>`, source(t.pod.allKeys, each.secretRef, each.configMapRef)]),
    ...env.map(each => [name, html`<code>${each.name}</code>`, valueOf(each)]),
  ]);
  return rows.length > 0 && html`<${Card} title=${t.pod.environment} wide>
    <div class="environment"><${SimpleTable} label=${t.pod.environment} columns=${t.pod.environmentColumns} rows=${rows} /></div><//>`;
}
