// The objects of a kind, with the server's own columns.
import { html, useEffect, useRef, useState } from '../ui.js';
import { permission, useAllowed } from '../api/access.js';
import { titleOf } from '../api/kinds.js';
import { useTable } from '../api/live.js';
import { useKeys } from '../keys.js';
import { ActionDialog, actionKeys } from '../object/actions.js';
import { Heading, Problem, Quiet } from '../parts/basics.js';
import { Table } from '../parts/table.js';
import { adjust, go, link, objectLink } from '../route.js';
import { t } from '../texts.js';

/** As in k9s, a filter that begins with -l is a label selector. */
const SELECTOR = /^-l\s*(.*)$/;

export function List({ kind, namespace, at, params }) {
  const field = useRef();
  const [typed, setTyped] = useState(params.q ?? '');
  const [wide, setWide] = useState(false);
  const [action, setAction] = useState();
  useEffect(() => setTyped(params.q ?? ''), [params.q]);
  const table = useTable(kind, { namespace, at, labelSelector: SELECTOR.exec(params.q ?? '')?.[1] });
  const allowed = useAllowed(kind.verbs.includes('create') ? { create: [permission('create', kind, { namespace: namespace || 'default' })] } : {});
  const title = titleOf(kind);
  const clear = () => {
    setTyped('');
    adjust({ q: '' });
  };
  const confirm = event => {
    if (event.key !== 'Enter') return;
    event.preventDefault();
    adjust({ q: event.target.value });
    document.querySelector('.table')?.focus();
  };
  useKeys({ '/': () => field.current.select(), w: () => setWide(!wide), Escape: clear });
  const rowKeys = row => actionKeys(kind, at, {
    show: (tab, more) => go(objectLink(kind.id, row.namespace, row.name, tab, more)),
    act: name => setAction({ name, target: { namespace: row.namespace, name: row.name } }),
  });
  return html`
    <${Heading} title=${title} note=${table.error ? '' : t.list.count(table.rows.length, table.loading)}>
      <input ref=${field} type="search" aria-label=${t.list.filter} placeholder=${t.list.filterHint} value=${typed} spellcheck=${false} autocapitalize="off"
        onInput=${event => setTyped(event.target.value)} onChange=${event => adjust({ q: event.target.value })} onKeyDown=${confirm} />
      <label class="check"><input type="checkbox" checked=${wide} onChange=${() => setWide(!wide)} />${t.list.wide}</label>
      ${!at && allowed.create && html`<a class="button" href=${link(['create', kind.id])}>${t.list.create}</a>`}
    <//>
    <${Problem} error=${table.error} />
    ${table.error?.code === 403 && kind.namespaced && !namespace && html`<${Quiet}>${t.list.tryNamespace}<//>`}
    ${!table.error && html`<${Table} kind=${kind} label=${title} table=${table} filter=${SELECTOR.test(typed) ? '' : typed} wide=${wide}
      withNamespace=${kind.namespaced && !namespace} keys=${rowKeys} />`}
    ${action && html`<${ActionDialog} kind=${kind} action=${action.name} ...${action.target} onClose=${() => setAction()} />`}`;
}
