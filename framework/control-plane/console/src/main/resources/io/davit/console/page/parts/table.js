// A virtualized table: only the visible rows are in the DOM.
import { html, useLayoutEffect, useMemo, useRef, useState } from '../ui.js';
import { useClock } from '../api/time.js';
import { useKeys } from '../keys.js';
import { age, isQuantity, isShort, millisOf, quantity, toneOf } from '../model/format.js';
import { go, objectLink } from '../route.js';
import { t } from '../texts.js';
import { Badge } from './basics.js';

const ROW_REM = 2.25;
const SPARE_ROWS = 10;
const WIDEST = 60;
const STATUS_COLUMNS = ['Status', 'Phase', 'State', 'Type'];

/** A cell of a server-side Table, coloured if it shows a status. */
export function cellOf(column, value) {
  const text = value === null || value === undefined ? '' : typeof value === 'object' ? JSON.stringify(value) : String(value);
  const tone = STATUS_COLUMNS.includes(column.name) && toneOf(text);
  if (tone) return html`<${Badge} tone=${tone}>${text}<//>`;
  if (column.name === 'Ready' && (isShort(text) || text === 'False')) return html`<span class="short">${text}</span>`;
  return text === '<none>' ? html`<span class="quiet">${text}</span>` : text;
}

/** The server formats ages at response time. Converting them to timestamps keeps them counting. */
function momentOf({ name, type }, at) {
  if (name === 'Age') return row => row.created;
  return type === 'date' || name.endsWith(' Seen') ? row => row.received - millisOf(row.cells[at]) : undefined;
}

/** The columns to show: `value` returns a row's cell, and `moment` its timestamp if it is an age. */
function columnsOf(definitions, withNamespace, wide) {
  const own = definitions.map((definition, at) => ({ ...definition, value: row => row.cells[at], moment: momentOf(definition, at) }))
    .filter(column => wide || !column.priority);
  const linked = own.find(column => column.format === 'name' || column.name === 'Name') ?? own[0];
  if (linked) linked.isLink = true;
  return withNamespace && own.length ? own.toSpliced(1, 0, { name: t.namespace, value: row => row.namespace }) : own;
}

const order = (one, other) => (one < other ? -1 : one > other ? 1 : 0);

/** Maps the cells of a column to numbers. All cells together decide whether `5m` is a quantity or a duration. */
function numbersOf(cells) {
  const numeric = [...new Set(cells)].filter(cell => !Number.isNaN(parseFloat(cell)));
  const number = numeric.every(isQuantity) ? quantity : numeric.every(cell => millisOf(cell) >= 0) ? millisOf : parseFloat;
  return new Map(numeric.map(cell => [cell, number(cell)]));
}

function comparator(column, rows, descending) {
  if (!column) return (one, other) => order(one.key, other.key);
  const sign = descending ? -1 : 1;
  const numbers = numbersOf(column.isLink || column.moment ? [] : rows.map(column.value));
  const number = cell => numbers.get(cell) ?? -Infinity;
  return (one, other) => {
    if (column.moment) return sign * (column.moment(other) - column.moment(one)) || order(one.key, other.key);
    const [a, b] = [column.value(one) ?? '', column.value(other) ?? ''];
    return sign * (order(number(a), number(b)) || order(a, b)) || order(one.key, other.key);
  };
}

function matching(rows, filter) {
  const words = filter.toLowerCase().split(/\s+/).filter(Boolean);
  if (!words.length) return rows;
  return rows.filter(row => {
    row.text ??= `${row.key} ${row.cells.join(' ')}`.toLowerCase();
    return words.every(word => (word.startsWith('!') ? word === '!' || !row.text.includes(word.slice(1)) : row.text.includes(word)));
  });
}

/** Column widths only grow, so that the layout stays stable while rows change and scroll. */
function useWidths(columns, rows) {
  const widths = useRef(new Map()).current;
  return columns.map(column => {
    const longest = Math.max(0, ...rows.map(row => String(column.value(row) ?? '').length));
    widths.set(column.name, Math.max(widths.get(column.name) ?? 0, column.name.length + 2, Math.min(longest, WIDEST)));
    return widths.get(column.name) + 5;
  });
}

/** @param keys creates the view's shortcuts for the selected row */
export function Table({ kind, label, table, filter, withNamespace, wide, keys }) {
  const now = useClock();
  const box = useRef();
  const wantsFocus = useRef(false);
  const [sort, setSort] = useState(kind.plural === 'events' ? { name: 'Last Seen' } : {});
  const [selectedKey, select] = useState();
  const [sight, setSight] = useState({ first: 0, count: 40 });
  const columns = useMemo(() => columnsOf(table.columns, withNamespace, wide), [table.columns, withNamespace, wide]);
  const rows = useMemo(
    () => matching(table.rows.sort(comparator(columns.find(column => column.name === sort.name), table.rows, sort.descending)), filter),
    [table, filter, sort],
  );
  const selected = useMemo(() => Math.max(0, selectedKey ? rows.findIndex(row => row.key === selectedKey) : 0), [table, rows, sort, selectedKey]);
  const rowHeight = useMemo(() => ROW_REM * parseFloat(getComputedStyle(document.documentElement).fontSize), []);

  const measure = () => {
    const first = Math.floor(box.current.scrollTop / rowHeight);
    const count = Math.ceil(box.current.clientHeight / rowHeight);
    setSight(before => (before.first === first && before.count === count ? before : { first, count }));
  };
  useLayoutEffect(() => {
    const observer = new ResizeObserver(measure);
    observer.observe(box.current);
    return () => observer.disconnect();
  }, []);
  useLayoutEffect(() => {
    const anchor = wantsFocus.current && box.current.querySelector('tr.selected a');
    if (anchor) {
      wantsFocus.current = false;
      anchor.focus({ preventScroll: true });
    }
  });

  const moveTo = wanted => {
    const at = Math.max(0, Math.min(rows.length - 1, wanted));
    const { scrollTop, clientHeight } = box.current;
    box.current.scrollTop = Math.min(at * rowHeight, Math.max(scrollTop, (at + 2) * rowHeight - clientHeight));
    wantsFocus.current = true;
    select(rows[at]?.key);
    setSight({ ...sight, first: Math.floor(box.current.scrollTop / rowHeight) });
  };
  const arrow = by => event => !event.target.matches('input') && moveTo(selected + by);
  const linkOf = row => objectLink(kind.id, row.namespace, row.name);
  useKeys({
    j: () => moveTo(selected + 1),
    k: () => moveTo(selected - 1),
    ArrowDown: arrow(1),
    ArrowUp: arrow(-1),
    g: () => moveTo(0),
    G: () => moveTo(rows.length),
    Enter: event => !event.target.matches('a, button, summary') && rows.length > 0 && go(linkOf(rows[selected])),
    ...(rows.length && keys(rows[selected])),
  });

  const start = Math.max(0, Math.min(sight.first, rows.length - sight.count) - SPARE_ROWS);
  const shown = rows.slice(start, start + sight.count + 2 * SPARE_ROWS);
  const widths = useWidths(columns, shown);
  const spacer = count => count > 0 && html`<tr aria-hidden="true" class="spacer"><td colspan=${columns.length} style=${{ height: `${count * rowHeight}px` }}></td></tr>`;
  const head = (column, at) => {
    const isSorted = sort.name === column.name;
    return html`<th scope="col" style=${{ width: `${widths[at]}ch` }} aria-sort=${isSorted ? (sort.descending ? 'descending' : 'ascending') : undefined}>
      <button title=${column.description} onClick=${() => setSort({ name: column.name, descending: isSorted && !sort.descending })}>${column.name}</button></th>`;
  };
  const cell = (row, isSelected) => column => {
    const content = (column.moment && age(column.moment(row), now)) || cellOf(column, column.value(row));
    return html`<td title=${content.length > WIDEST ? content : undefined}>${column.isLink ? html`<a href=${linkOf(row)} tabindex=${isSelected ? 0 : -1} onFocus=${() => select(row.key)}>${content || row.name}</a>` : content}</td>`;
  };
  const line = (row, at) => html`<tr key=${row.key} aria-rowindex=${start + at + 2} class=${start + at === selected ? 'selected' : ''}
    onClick=${() => select(row.key)}>${columns.map(cell(row, start + at === selected))}</tr>`;

  return html`<div class="table" ref=${box} onScroll=${measure} tabindex="0" role="group" aria-label=${label}>
    ${rows.length > 0 && html`<table aria-rowcount=${rows.length + 1} aria-label=${label}>
      <thead><tr aria-rowindex="1">${columns.map(head)}</tr></thead>
      <tbody>${spacer(start)}${shown.map(line)}${spacer(rows.length - start - shown.length)}</tbody>
    </table>`}
    ${!rows.length && html`<p class="empty">${table.loading ? t.loading : filter ? t.list.noMatch : t.list.empty(label)}</p>`}
  </div>`;
}
