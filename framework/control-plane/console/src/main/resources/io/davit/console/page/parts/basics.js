// Basic components shared by all views.
import { html, shared, useEffect, useLayoutEffect, useRef } from '../ui.js';
import { permission, useAllowed } from '../api/access.js';
import { kindOf } from '../api/kinds.js';
import { session } from '../api/session.js';
import { useClock } from '../api/time.js';
import { age, clock } from '../model/format.js';
import { adjust, objectLink, route } from '../route.js';
import { t } from '../texts.js';

/** A view's heading, which also sets the page title. */
export function Heading({ title, above, note, children }) {
  useEffect(() => {
    document.title = t.pageTitle(title);
  }, [title]);
  return html`<div class="heading">
    <div>${above && html`<p class="above">${above}</p>`}<h1>${title}</h1>${note && html`<span class="note">${note}</span>`}</div>
    <div class="tools">${children}</div>
  </div>`;
}

export function Card({ title, tools, wide, children }) {
  return html`<section class="card ${wide ? 'wide' : ''}"><div class="card-head"><h2>${title}</h2>${tools}</div>${children}</section>`;
}

export function Problem({ error }) {
  if (!error) return null;
  if (error.code === 410 && route.get().at) {
    return html`<p class="problem" role="alert">${t.time.expired(session.get().application ? 'davit.server.keep-history' : '--keep-history')} <button onClick=${() => adjust({ at: undefined })}>${t.time.now}</button></p>`;
  }
  return html`<p class="problem" role="alert">${error.message}</p>`;
}

/** Renders a useAsync result with `show` once it has loaded, or `forbidden` for a user who lacks a permission. */
export function Loaded({ state, show, forbidden }) {
  if (state.error?.code === 403 && forbidden) return forbidden;
  if (state.error) return html`<${Problem} error=${state.error} />`;
  return state.value === undefined ? html`<${Quiet}>${t.loading}<//>` : show(state.value);
}

export const Quiet = ({ children }) => html`<p class="quiet">${children}</p>`;

/** The text for a list without items. Only a list that has loaded is known to be empty. */
export const emptyText = ({ loading, error }, text) => (error ? '' : loading ? t.loading : text);

export const Badge = ({ tone, children }) => html`<span class="badge ${tone}">${children}</span>`;

export const Preformatted = ({ label, children }) => html`<pre class="text" tabindex="0" role="group" aria-label=${label}>${children}</pre>`;

/** A short table; `rows` are arrays of cells. With `stacks`, a phone shows the cells of a row below each other. */
export function SimpleTable({ label, columns, rows, empty, stacks }) {
  if (!rows.length) return empty && html`<${Quiet}>${empty}<//>`;
  return html`<div class="scroll" tabindex="0" role="group" aria-label=${label}><table class="simple ${stacks ? 'stacks' : ''}">
    <thead><tr>${columns.map(name => html`<th scope="col">${name}</th>`)}</tr></thead>
    <tbody>${rows.map(cells => html`<tr>${cells.map(cell => html`<td>${cell}</td>`)}</tr>`)}</tbody>
  </table></div>`;
}

/** Name-value pairs; pairs without a value are omitted. */
export function Facts({ facts }) {
  return html`<dl class="facts">${facts.filter(([, value]) => value || value === 0).map(([name, value]) => html`<dt>${name}</dt><dd>${value}</dd>`)}</dl>`;
}

/** A timestamp and its age. */
export const Ago = ({ time }) => t.summary.ago(clock(time), age(Date.parse(time), useClock()));

/** The target of an object reference, as a link if the user may open it. */
export function Reference({ to, namespace = to.namespace }) {
  const kind = kindOf(to);
  const text = `${to.kind} ${to.name}`;
  const { allowed } = useAllowed(kind ? { allowed: [permission('get', kind, { namespace })] } : {});
  return kind && allowed ? html`<a href=${objectLink(kind.id, kind.namespaced && namespace, to.name)}>${text}</a>` : text;
}

/** A modal dialog. The browser traps the focus in it, and the focus is restored on close. */
export function Dialog({ title, onClose, wide, children }) {
  const element = useRef();
  useLayoutEffect(() => {
    const dialog = element.current;
    dialog.showModal();
    dialog.querySelector('[data-focus]')?.focus();
    return () => dialog.close();
  }, []);
  const cancel = event => {
    event.preventDefault();
    onClose();
  };
  return html`<dialog ref=${element} class=${wide ? 'wide' : ''} aria-labelledby="dialog-title" onCancel=${cancel}>
    <div class="card-head"><h2 id="dialog-title">${title}</h2><button class="plain" aria-label=${t.close} onClick=${onClose}>✕</button></div>
    ${children}
  </dialog>`;
}

const notice = shared('');
let noticeTimer;

/** Shows a confirmation toast for a few seconds. */
export function notify(text) {
  notice.set(text);
  clearTimeout(noticeTimer);
  noticeTimer = setTimeout(() => notice.set(''), 4000);
}

export function Notice() {
  const text = notice.use();
  return html`<div role="status" class="notice">${text && html`<p>${text}</p>`}</div>`;
}
