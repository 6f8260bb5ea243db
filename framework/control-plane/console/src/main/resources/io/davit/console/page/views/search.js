// A search over the names, labels and annotations of all kinds.
import { html, isTransient, submit, useAsync, useState } from '../ui.js';
import { listable } from '../api/access.js';
import { METADATA, eachAtOnce, pages } from '../api/client.js';
import { pathOf, storedKinds } from '../api/kinds.js';
import { masked } from '../model/secret.js';
import { Heading, Problem, Quiet, SimpleTable } from '../parts/basics.js';
import { adjust, objectLink } from '../route.js';
import { t } from '../texts.js';

const MOST = 300;

/** This annotation contains the whole object, so it would match nearly any word. */
const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

/** Returns the matching labels and annotations, or undefined unless every word matches somewhere. */
function match(kind, { name, namespace = '', labels = {}, annotations = {} }, words) {
  const title = `${kind.kind} ${namespace}/${name}`.toLowerCase();
  const pairs = [...Object.entries(labels), ...Object.entries(annotations)].filter(([key]) => key !== LAST_APPLIED).map(pair => pair.join('='));
  const found = words.filter(word => !title.includes(word)).map(word => pairs.find(pair => pair.toLowerCase().includes(word)));
  return found.includes(undefined) ? undefined : [...new Set(found)].map(pair => pair.slice(0, 120)).join(', ');
}

async function search(text, namespace, at, signal, show) {
  const words = text.toLowerCase().split(/\s+/).filter(Boolean);
  const hits = [];
  const skipped = [];
  const kinds = words.length ? await listable(storedKinds().filter(kind => kind.namespaced || !namespace), namespace) : [];
  await eachAtOnce(kinds, async kind => {
    try {
      for await (const page of pages(pathOf(kind, namespace), { at, accept: METADATA, signal })) {
        if (hits.length > MOST) return;
        for (const { metadata } of page.items ?? []) {
          const where = match(kind, masked(kind, { metadata }).metadata, words);
          if (where !== undefined) hits.push({ kind, namespace: metadata.namespace, name: metadata.name, where });
        }
        show({ hits, skipped, busy: true });
      }
    } catch (error) {
      // an extension API server may be down on its own
      if (isTransient(error) && !kind.group) throw error;
      skipped.push(kind);
    }
  });
  if (!signal.aborted) show({ hits, skipped });
}

export default function Search({ namespace, at, params: { q = '' } }) {
  const [{ hits, skipped, busy }, setState] = useState({ hits: [], skipped: [], busy: true });
  const { error } = useAsync(signal => search(q, namespace, at, signal, setState), [q, at]);
  const rows = hits.slice(0, MOST).sort((one, other) => Boolean(one.where) - Boolean(other.where) || one.name.localeCompare(other.name))
    .map(hit => [html`<a href=${objectLink(hit.kind.id, hit.namespace, hit.name)}>${hit.name}</a>`, hit.kind.kind, hit.namespace, hit.where]);
  return html`<${Heading} title=${t.views.search} note=${namespace || t.allNamespaces}>
      <form role="search" onSubmit=${submit(adjust)}><input type="search" name="q" key=${q} aria-label=${t.views.search} defaultValue=${q} /></form>
    <//>
    <${Problem} error=${error} />
    <div class="card">
      <p role="status" class="quiet">${busy ? t.search.busy : t.search.found(Math.min(hits.length, MOST), hits.length > MOST)}</p>
      ${rows.length > 0 && html`<${SimpleTable} label=${t.views.search} columns=${t.search.columns} rows=${rows} />`}
      ${skipped.length > 0 && html`<${Quiet}>${t.search.skipped(skipped.length)}<//>`}
    </div>`;
}
