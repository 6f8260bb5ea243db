// The navigation sidebar: views and kinds.
import { html, useAsync } from '../ui.js';
import { TO_READ_CLUSTER, listable, useAllowed } from '../api/access.js';
import { isCustom, kindById, kinds, titleOf } from '../api/kinds.js';
import { hasExplanations } from '../api/session.js';
import { hasHistory } from '../api/time.js';
import { field } from '../model/changes.js';
import { link } from '../route.js';
import { t } from '../texts.js';

/** @typedef {import('../api/kinds.js').Kind} Kind @typedef {{views: string[], kinds?: Kind[]}} Offer */

const EVERYDAY = {
  workloads: ['pods', 'deployments.apps', 'statefulsets.apps', 'daemonsets.apps', 'jobs.batch', 'cronjobs.batch', 'horizontalpodautoscalers.autoscaling', 'autoscalers.davit.io'],
  network: ['services', 'ingresses.networking.k8s.io', 'networkpolicies.networking.k8s.io'],
  configuration: ['configmaps', 'secrets', 'persistentvolumeclaims', 'resourcequotas'],
  cluster: ['nodes', 'namespaces', 'events'],
};

/** Up to this many custom kinds are shown expanded, not counting Davit's own. */
const MAX_EXPANDED = 15;

const REVIEW_EVERY = 60_000;

/** The views available for this cluster. */
export function viewNames() {
  const has = { overview: true, timeline: hasHistory(), compare: hasHistory(), connection: hasExplanations(), policies: hasExplanations(), backups: kindById('backupruns.davit.io') };
  return Object.keys(has).filter(name => field(has, name));
}

/** Returns the views and kinds that the user may open in a namespace. The kinds are undefined at first. @type {(namespace: string, isReady: boolean) => Offer} */
export function useOffer(namespace, isReady) {
  const served = kinds.use();
  /** @type {Kind[] | undefined} */
  const allowed = useAsync(async () => (isReady ? listable(served, namespace) : undefined), [served, namespace, isReady], REVIEW_EVERY).value;
  const { cluster } = useAllowed({ cluster: TO_READ_CLUSTER });
  /** @param {string} id */
  const lists = id => Boolean(allowed?.some(kind => kind.id === id));
  const may = { connection: cluster === true, policies: cluster === true && lists('validatingadmissionpolicies.admissionregistration.k8s.io'), backups: lists('backupruns.davit.io') };
  return { views: viewNames().filter(name => field(may, name) ?? true), kinds: allowed };
}

/** @param {{offer: Offer, view: string, kindId?: string, onChosen: () => void}} props */
export function Sidebar({ offer, view, kindId, onChosen }) {
  const all = offer.kinds ?? [];
  /** @type {(target: string, text: string, isCurrent: boolean) => unknown} */
  const item = (target, text, isCurrent) => html`<li><a href=${target} onClick=${onChosen} aria-current=${isCurrent ? 'page' : undefined}>${text}</a></li>`;
  /** @param {Kind[]} some */
  const list = some => html`<ul>${some.map(kind => item(link(['list', kind.id]), titleOf(kind), kind.id === kindId))}</ul>`;
  const others = all.filter(kind => !Object.values(EVERYDAY).flat().includes(kind.id));
  const added = others.filter(kind => isCustom(kind) && kind.group !== 'davit.io');
  /** @param {Kind} kind */
  const isOpen = kind => kind.id === kindId || (added.length <= MAX_EXPANDED && added.includes(kind));
  /** @param {Kind[]} some */
  const groups = some => [...Map.groupBy(some, kind => kind.group)].sort(([one], [other]) => one.localeCompare(other)).map(([name, members]) => html`
    <details key=${name} open=${members.some(isOpen) || undefined}><summary>${name || t.nav.core}</summary>${list(members)}</details>`);
  /** @type {(title: string, some: Kind[], show: (some: Kind[]) => unknown) => unknown} */
  const section = (title, some, show) => some.length > 0 && html`<p class="group">${title}</p>${show(some)}`;
  const custom = section(t.nav.custom, others.filter(isCustom), groups);
  return html`<nav class="sidebar" id="sidebar" aria-label=${t.nav.title} aria-busy=${String(!offer.kinds)}>
    <ul>${offer.views.map(name => item(link([name]), field(t.views, name), name === view))}</ul>
    ${added.length <= MAX_EXPANDED && custom}
    ${Object.entries(EVERYDAY).map(([name, ids]) => section(field(t.nav.groups, name), ids.flatMap(id => all.filter(kind => kind.id === id)), list))}
    ${added.length > MAX_EXPANDED && custom}
    ${section(t.nav.builtIn, others.filter(kind => !isCustom(kind)), groups)}
  </nav>`;
}
