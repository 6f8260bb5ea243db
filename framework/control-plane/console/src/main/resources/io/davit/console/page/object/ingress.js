// The class, addresses, certificates and rules of an Ingress.
import { html } from '../ui.js';
import { Card, Facts, Reference, SimpleTable } from '../parts/basics.js';
import { t } from '../texts.js';

/**
 * @typedef {{service?: {name: string, port: {name?: string, number?: number}}, resource?: {kind: string, name: string}}} Backend
 * @typedef {{host?: string, http?: {paths: {path?: string, pathType: string, backend: Backend}[]}}} Rule
 * @typedef {{ingressClassName?: string, rules?: Rule[], defaultBackend?: Backend, tls?: {hosts?: string[], secretName?: string}[]}} Spec
 * @typedef {{loadBalancer?: {ingress?: {ip?: string, hostname?: string}[]}}} Status
 */

/** @param {{object: {metadata: {namespace: string, annotations?: Record<string, string>}, spec: Spec, status?: Status}}} props */
export function Ingress({ object: { metadata: { namespace, annotations }, spec, status } }) {
  /** @type {(kind: string, name: string) => unknown} */
  const reference = (kind, name) => html`<${Reference} to=${{ kind, name }} namespace=${namespace} />`;
  /** @param {Backend} backend */
  const backend = ({ service, resource }) =>
    (service ? [reference('Service', service.name), service.port.name ?? service.port.number] : [`${resource?.kind} ${resource?.name}`, '']);
  const rows = (spec.rules ?? []).flatMap(({ host = '*', http }) =>
    (http?.paths ?? []).map(each => [host, html`<code>${each.path ?? '/'}</code>`, each.pathType, ...backend(each.backend)]));
  if (spec.defaultBackend) rows.push(['*', t.ingress.defaultBackend, '', ...backend(spec.defaultBackend)]);
  const tls = spec.tls?.map(({ hosts = ['*'], secretName }) =>
    html`<div>${hosts.join(', ')}: ${secretName ? reference('Secret', secretName) : t.ingress.defaultCertificate}</div>`);
  return html`<${Card} title=${t.ingress.rules} wide>
      <${SimpleTable} label=${t.ingress.rules} columns=${t.ingress.columns} rows=${rows} empty=${t.ingress.noRules} /><//>
    <${Card} title=${t.pod.network} wide><${Facts} facts=${[
      [t.ingress.class, spec.ingressClassName ?? annotations?.['kubernetes.io/ingress.class']],
      [t.ingress.address, status?.loadBalancer?.ingress?.map(each => each.ip ?? each.hostname).join(', ') || t.ingress.noAddress],
      [t.ingress.tls, tls],
    ]} /><//>`;
}
