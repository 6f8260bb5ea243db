// The entry point: renders the frame around the view that the URL selects.
import { html, render, useAsync, useEffect, useErrorBoundary, useRef, useState, useTask } from './ui.js';
import { ownNamespaces } from './api/access.js';
import { discover, kindById, kinds } from './api/kinds.js';
import { resume, session } from './api/session.js';
import { hasHistory } from './api/time.js';
import { Heading, Notice, Problem, Quiet } from './parts/basics.js';
import { Sidebar, useOffer, viewNames } from './parts/sidebar.js';
import { TimeBar } from './parts/timebar.js';
import { TopBar } from './parts/topbar.js';
import { adjust, route } from './route.js';
import { t } from './texts.js';
import Backups from './views/backups.js';
import Compare from './views/compare.js';
import Connection from './views/connection.js';
import Create from './views/create.js';
import { List } from './views/list.js';
import ObjectView from './views/object.js';
import Overview from './views/overview.js';
import Policies from './views/policies.js';
import Search from './views/search.js';
import { SignIn } from './views/sign-in.js';
import Timeline from './views/timeline.js';

/** None is loaded lazily, because a browser never repeats an import that failed during an outage. @type {Record<string, Function>} */
const VIEWS = {
  overview: Overview,
  timeline: Timeline,
  compare: Compare,
  connection: Connection,
  policies: Policies,
  backups: Backups,
  search: Search,
  list: List,
  object: ObjectView,
  create: Create,
};

const OF_A_KIND = ['list', 'object', 'create'];

/** @param {{view: string, kind?: object}} props */
function View({ view, kind, ...props }) {
  const [failure] = useErrorBoundary((/** @type {Error} */ error) => console.error(error));
  const exists = OF_A_KIND.includes(view) ? kind : view === 'search' || viewNames().includes(view);
  if (!exists) return html`<${Heading} title=${t.errors.noView} /><${Quiet}>${t.errors.noViewHint}<//>`;
  if (failure) return html`<${Heading} title=${t.errors.title} /><${Problem} error=${failure} />`;
  return html`<${VIEWS[view]} kind=${kind} ...${props} />`;
}

/** Moves the focus to an element when the focused one disappears, as a deleted object's row or button does. @param {{current?: HTMLElement}} fallback */
function useFocusFallback(fallback) {
  useTask((/** @type {AbortSignal} */ signal) => {
    /** @type {any} */
    let focused;
    addEventListener('focusin', event => (focused = event.target), { signal });
    const observer = new MutationObserver(() => focused?.isConnected === false && document.activeElement === document.body && fallback.current?.focus({ preventScroll: true }));
    observer.observe(document.body, { childList: true, subtree: true });
    signal.addEventListener('abort', () => observer.disconnect());
  }, []);
}

/** Selects one of the user's namespaces, preferably that of the displayed object. @param {string[]} names */
const selectOwn = names => adjust({ ns: names.find(name => name === route.get().parts[2]) ?? names[0] });

function Frame() {
  const { parts, params, namespace, at: wanted } = route.use();
  const at = hasHistory() ? wanted : undefined;
  const view = parts[0] || 'overview';
  const kindId = OF_A_KIND.includes(view) ? parts[1] : undefined;
  const known = kinds.use().length > 0;
  // Polled, because few users may watch CRDs. An unknown kind's CRD may have just been created.
  const discovery = useAsync(discover, [known && kindId && !kindById(kindId) ? kindId : ''], 2000);
  const own = useAsync(async (/** @type {AbortSignal} */ signal) => {
    const names = await ownNamespaces(signal);
    if (names.length > 0 && !route.get().namespace) selectOwn(names);
    return names;
  }, []);
  const isReady = known && Boolean(namespace || !own.loading);
  const offer = useOffer(namespace, isReady);
  // a link without a namespace would leave a tenant with nothing to open
  const isStranded = !namespace && own.value?.length > 0 && offer.kinds?.every(kind => !kind.namespaced);
  useEffect(() => {
    if (isStranded) selectOwn(own.value);
  }, [isStranded]);
  const [menuOpen, setMenuOpen] = useState(false);
  const main = useRef();
  useFocusFallback(main);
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
    <${TopBar} offer=${offer} namespace=${namespace} ownNamespaces=${own.value} at=${at} menuOpen=${menuOpen} onMenu=${() => setMenuOpen(!menuOpen)} />
    <${Sidebar} offer=${offer} view=${view} kindId=${kindId} onChosen=${() => setMenuOpen(false)} />
    <main ref=${main} tabindex="-1">
      ${isReady
        ? html`<${View} key=${view === 'object' ? place : `${place}?${namespace}`} view=${view} kind=${kindById(kindId)} parts=${parts} params=${params} offer=${offer} namespace=${namespace} at=${at} />`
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
