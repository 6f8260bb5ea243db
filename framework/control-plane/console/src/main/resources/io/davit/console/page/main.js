// The entry point: renders the frame around the view that the URL selects.
import { html, render, useAsync, useEffect, useErrorBoundary, useRef, useState } from './ui.js';
import { ownNamespaces } from './api/access.js';
import { discover, kindById, kinds } from './api/kinds.js';
import { resume, session } from './api/session.js';
import { hasHistory } from './api/time.js';
import { Heading, Notice, Problem, Quiet } from './parts/basics.js';
import { Sidebar, viewNames } from './parts/sidebar.js';
import { TimeBar } from './parts/timebar.js';
import { TopBar } from './parts/topbar.js';
import { adjust, route } from './route.js';
import { t } from './texts.js';
import { List } from './views/list.js';
import { SignIn } from './views/sign-in.js';

/** All views except the list are loaded lazily. */
const VIEWS = {
  overview: () => import('./views/overview.js'),
  timeline: () => import('./views/timeline.js'),
  compare: () => import('./views/compare.js'),
  connection: () => import('./views/connection.js'),
  policies: () => import('./views/policies.js'),
  backups: () => import('./views/backups.js'),
  search: () => import('./views/search.js'),
  object: () => import('./views/object.js'),
  create: () => import('./views/create.js'),
};

const OF_A_KIND = ['list', 'object', 'create'];

function View({ view, kind, ...props }) {
  const [failure] = useErrorBoundary(error => console.error(error));
  const exists = OF_A_KIND.includes(view) ? kind : view === 'search' || viewNames().includes(view);
  const module = useAsync(async () => exists && VIEWS[view]?.(), [Boolean(exists)]);
  if (!exists) return html`<${Heading} title=${t.errors.noView} /><${Quiet}>${t.errors.noViewHint}<//>`;
  if (failure || module.error) return html`<${Heading} title=${t.errors.title} /><${Problem} error=${failure ?? module.error} />`;
  const Shown = view === 'list' ? List : module.value?.default;
  return Shown && html`<${Shown} kind=${kind} ...${props} />`;
}

function Frame() {
  const { parts, params, namespace, at: wanted } = route.use();
  const at = hasHistory() ? wanted : undefined;
  const view = parts[0] || 'overview';
  const kindId = OF_A_KIND.includes(view) ? parts[1] : undefined;
  const known = kinds.use().length > 0;
  // Polled, because few users may watch CRDs. An unknown kind's CRD may have just been created.
  const discovery = useAsync(discover, [known && kindId && !kindById(kindId) ? kindId : ''], 2000);
  const own = useAsync(async signal => {
    const names = await ownNamespaces(signal);
    if (names.length > 0 && !route.get().namespace) adjust({ ns: names[0] });
    return names;
  }, []);
  const [menuOpen, setMenuOpen] = useState(false);
  const main = useRef();
  const place = [view, ...parts.slice(1, 4)].join('/');
  useEffect(() => {
    setMenuOpen(false);
    if (!main.current.contains(document.activeElement)) main.current.focus();
    main.current.scrollTop = 0;
  }, [place]);
  useEffect(() => {
    if (wanted !== at) adjust({ at });
  }, [wanted]);
  return html`<div class="frame ${at ? 'past' : ''} ${menuOpen ? 'menu-open' : ''}">
    <button class="skip" onClick=${() => main.current.focus()}>${t.skip}</button>
    <${TopBar} namespace=${namespace} ownNamespaces=${own.value} at=${at} menuOpen=${menuOpen} onMenu=${() => setMenuOpen(!menuOpen)} />
    <${Sidebar} view=${view} kindId=${kindId} onChosen=${() => setMenuOpen(false)} />
    <main ref=${main} tabindex="-1">
      ${known && (namespace || !own.loading)
        ? html`<${View} key=${view === 'object' ? place : `${place}?${namespace}`} view=${view} kind=${kindById(kindId)} parts=${parts} params=${params} namespace=${namespace} at=${at} />`
        : html`<${Problem} error=${discovery.error} />`}
      <${Notice} />
    </main>
    ${hasHistory() && html`<${TimeBar} at=${at} />`}
  </div>`;
}

function Page() {
  const state = session.use();
  return state && (state.signedIn ? html`<${Frame} />` : html`<${SignIn} state=${state} />`);
}

render(html`<${Page} />`, document.body);
resume();
