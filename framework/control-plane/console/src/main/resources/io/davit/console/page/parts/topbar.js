// The top bar: namespace selector, command palette and account.
import { html, submit, useAsync, useState } from '../ui.js';
import { METADATA, exactly, json } from '../api/client.js';
import { signOut } from '../api/session.js';
import { shortcutsOn, switchShortcuts, useKeys } from '../keys.js';
import { adjust, go, link, route } from '../route.js';
import { t } from '../texts.js';
import { Dialog, Facts } from './basics.js';
import { Palette } from './palette.js';

const root = document.documentElement;
if (localStorage.getItem('theme')) root.dataset.theme = localStorage.getItem('theme');

function switchTheme() {
  const isDark = root.dataset.theme ? root.dataset.theme === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches;
  root.dataset.theme = isDark ? 'light' : 'dark';
  localStorage.setItem('theme', root.dataset.theme);
}

/** An object belongs to one namespace, so selecting another namespace navigates to the list. */
function chooseNamespace(ns) {
  const [view, kindId] = route.get().parts;
  if (view === 'object') go(link(['list', kindId], { ns }));
  else adjust({ ns });
}

/** Users who cannot list namespaces type the name instead, or select one of their own. */
function NamespaceChoice({ namespace, own = [], at }) {
  const names = useAsync(signal => json('/api/v1/namespaces', { accept: METADATA, query: exactly(at), signal }), [at], at ? 0 : 10_000);
  if (names.error?.code === 403) {
    return html`<form onSubmit=${submit(({ ns }) => chooseNamespace(ns.trim()))}>
      <input name="ns" key=${namespace} aria-label=${t.namespace} placeholder=${t.namespace} defaultValue=${namespace} autocapitalize="off"
        list="own-namespaces" onChange=${event => chooseNamespace(event.target.value.trim())} />
      <datalist id="own-namespaces">${own.map(name => html`<option value=${name} />`)}</datalist></form>`;
  }
  const all = [...new Set([...(names.value?.items ?? []).map(item => item.metadata.name), namespace])].filter(Boolean).sort();
  return html`<select aria-label=${t.namespace} value=${namespace} onChange=${event => chooseNamespace(event.target.value)}>
    <option value="">${t.allNamespaces}</option>${all.map(name => html`<option key=${name} value=${name}>${name}</option>`)}
  </select>`;
}

function Help({ onClose }) {
  return html`<${Dialog} title=${t.help.title} onClose=${onClose}>
    <${Facts} facts=${t.help.keys.map(([keys, what]) => [keys.map(key => html`<kbd>${key}</kbd>`), what])} />
    <label class="check"><input type="checkbox" checked=${shortcutsOn.use()} onChange=${event => switchShortcuts(event.target.checked)} />${t.help.enabled}</label>
  <//>`;
}

function Account({ user, onClose }) {
  return html`<${Dialog} title=${t.account.title} onClose=${onClose}>
    <${Facts} facts=${[[t.account.user, user?.username], [t.account.groups, user?.groups?.join(', ')]]} />
    <div class="buttons"><button onClick=${signOut}>${t.account.signOut}</button></div>
  <//>`;
}

async function whoAmI(signal) {
  const body = { apiVersion: 'authentication.k8s.io/v1', kind: 'SelfSubjectReview' };
  return (await json('/apis/authentication.k8s.io/v1/selfsubjectreviews', { method: 'POST', body, signal })).status.userInfo;
}

export function TopBar({ offer, namespace, ownNamespaces, at, menuOpen, onMenu }) {
  const [Open, setOpen] = useState();
  const user = useAsync(whoAmI, []).value;
  const open = dialog => () => setOpen(() => dialog);
  useKeys({ ':': open(Palette), 'ctrl+k': open(Palette), '?': open(Help), 0: () => chooseNamespace('') });
  return html`<header class="topbar">
    <button class="plain menu" aria-label=${t.nav.menu} aria-expanded=${menuOpen} aria-controls="sidebar" onClick=${onMenu}>☰</button>
    <a class="brand" href=${link(['overview'])} aria-label=${t.brand}><img src="icon.svg" alt="" /><span>${t.brand}</span></a>
    <${NamespaceChoice} namespace=${namespace} own=${ownNamespaces} at=${at} />
    <button class="goto" onClick=${open(Palette)}><span>${t.palette.title}</span><kbd aria-hidden="true">:</kbd></button>
    <button class="plain" aria-label=${t.theme} title=${t.theme} onClick=${switchTheme}>◐</button>
    <button class="plain help" aria-label=${t.help.title} title=${t.help.title} onClick=${open(Help)}>?</button>
    <button class="plain user" onClick=${open(Account)}>${user?.username ?? t.account.title}</button>
    ${Open && html`<${Open} user=${user} offer=${offer} onClose=${() => setOpen()} />`}
  </header>`;
}
