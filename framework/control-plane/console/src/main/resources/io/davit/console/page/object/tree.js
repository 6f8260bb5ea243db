// An object as a collapsible tree.
import { html, useState } from '../ui.js';
import { masked } from '../model/secret.js';
import { t } from '../texts.js';

const OPEN_LEVELS = 6;
const MAX_OPEN_ITEMS = 30;

const isBranch = value => value !== null && typeof value === 'object' && Object.keys(value).length > 0;

function Branch({ name, value, level }) {
  const size = Object.keys(value).length;
  const [open, setOpen] = useState(level < OPEN_LEVELS && size <= MAX_OPEN_ITEMS && name !== 'managedFields');
  const label = [value.name, value.type, value.manager].find(each => typeof each === 'string');
  return html`<details open=${open} onToggle=${event => setOpen(event.target.open)}>
    <summary><b>${name}</b> <span class="quiet">${label ?? (Array.isArray(value) ? t.tree.items(size) : '')}</span></summary>
    ${open && html`<${Members} value=${value} level=${level + 1} />`}
  </details>`;
}

function Members({ value, level }) {
  return html`<ul>${Object.entries(value).map(([name, member]) => html`<li key=${name}>${isBranch(member)
    ? html`<${Branch} name=${name} value=${member} level=${level} />`
    : html`<p><b>${name}</b> <span class=${typeof member}>${typeof member === 'string' ? member : JSON.stringify(member)}</span></p>`}</li>`)}</ul>`;
}

export const Tree = ({ kind, object }) => html`<div class="card tree"><${Members} value=${masked(kind, object)} level=${0} /></div>`;
