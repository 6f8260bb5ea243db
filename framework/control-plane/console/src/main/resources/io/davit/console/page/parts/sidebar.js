// The navigation sidebar: views and kinds.
import { html } from '../ui.js';
import { kindById, kinds, titleOf } from '../api/kinds.js';
import { hasHistory } from '../api/time.js';
import { link } from '../route.js';
import { t } from '../texts.js';

const EVERYDAY = {
  workloads: ['pods', 'deployments.apps', 'statefulsets.apps', 'daemonsets.apps', 'jobs.batch', 'cronjobs.batch', 'horizontalpodautoscalers.autoscaling', 'autoscalers.davit.io'],
  network: ['services', 'ingresses.networking.k8s.io', 'networkpolicies.networking.k8s.io'],
  configuration: ['configmaps', 'secrets', 'persistentvolumeclaims'],
  cluster: ['nodes', 'namespaces', 'events'],
};

const isBuiltIn = group => !group.includes('.') || group.endsWith('.k8s.io');

/** The views available for this cluster. */
export function viewNames() {
  return ['overview', ...(hasHistory() ? ['timeline', 'compare'] : []), 'connection', 'policies', ...(kindById('backupruns.davit.io') ? ['backups'] : [])];
}

export function Sidebar({ view, kindId, onChosen }) {
  const all = kinds.use();
  const item = (target, text, isCurrent) => html`<li><a href=${target} onClick=${onChosen} aria-current=${isCurrent ? 'page' : undefined}>${text}</a></li>`;
  const list = some => html`<ul>${some.map(kind => item(link(['list', kind.id]), titleOf(kind), kind.id === kindId))}</ul>`;
  const others = Map.groupBy(all.filter(kind => !Object.values(EVERYDAY).flat().includes(kind.id)), kind => kind.group);
  const groups = (title, wanted) => {
    const names = [...others.keys()].filter(wanted).sort();
    return names.length > 0 && html`<p class="group">${title}</p>${names.map(name => html`
      <details key=${name} open=${others.get(name).some(kind => kind.id === kindId) || undefined}>
        <summary>${name || t.nav.core}</summary>${list(others.get(name))}
      </details>`)}`;
  };
  return html`<nav class="sidebar" id="sidebar" aria-label=${t.nav.title}>
    <ul>${viewNames().map(name => item(link([name]), t.views[name], name === view))}</ul>
    ${Object.entries(EVERYDAY).map(([name, ids]) => html`<p class="group">${t.nav.groups[name]}</p>${list(ids.map(kindById).filter(Boolean))}`)}
    ${groups(t.nav.custom, group => !isBuiltIn(group))}
    ${groups(t.nav.builtIn, isBuiltIn)}
  </nav>`;
}
