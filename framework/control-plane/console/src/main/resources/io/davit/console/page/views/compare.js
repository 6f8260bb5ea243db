// Compares two revisions, object by object. The second revision is the one selected in the time bar.
import { html, useAsync, useState } from '../ui.js';
import { ask } from '../api/client.js';
import { kindById } from '../api/kinds.js';
import { kept, useTimeOf } from '../api/time.js';
import { clock } from '../model/format.js';
import { Badge, Heading, Loaded, Quiet } from '../parts/basics.js';
import { PastDiff, PeopleOnly, VERB_TONES, authorOf } from '../parts/changes.js';
import { RevisionSlider } from '../parts/timebar.js';
import { adjust, objectLink } from '../route.js';
import { t } from '../texts.js';

const MAX_PAGES = 20;
const OPEN_AT_FIRST = 10;
const USUAL_SPAN = 50;

async function changedObjects(query, from, to, signal) {
  const first = await ask('changes', { ...query, from, to }, signal);
  const items = [...first.items];
  let { next } = first;
  for (let count = 1; next && count < MAX_PAGES; count++) {
    const page = await ask('changes', { ...query, from, to: next }, signal);
    items.push(...page.items);
    next = page.next;
  }
  const objects = Map.groupBy(items.filter(item => item.resource !== 'events'), item => `${item.resource}/${item.namespace}/${item.name}`);
  return { objects: [...objects], from, to: first.to, cutAt: next };
}

/** @param changes of one object, newest first */
function Changed({ changes, from, to, startsOpen }) {
  const [{ resource, namespace, name, verb: last }] = changes;
  const verb = last === 'deleted' ? last : changes.at(-1).verb === 'created' ? 'created' : 'changed';
  const [open, setOpen] = useState(startsOpen && verb === 'changed');
  const kind = kindById(resource);
  return html`<li class="card">
    <p><${Badge} tone=${VERB_TONES[verb]}>${t.changes.verbs[verb]}<//> <a href=${objectLink(resource, namespace, name, 'history')}>
      ${kind?.kind ?? resource} ${namespace && `${namespace}/`}${name}</a> <span class="quiet">${[...new Set(changes.toReversed().map(authorOf))].join(', ')}</span></p>
    ${open && kind && html`<${PastDiff} kind=${kind} namespace=${namespace} name=${name} from=${from} to=${to} />`}
    <p class="links"><button class="link" aria-expanded=${open} onClick=${() => setOpen(!open)}>${t.changes.diff(0)}</button></p>
  </li>`;
}

function Comparison({ namespace, at, params, range }) {
  const [usual] = useState(range.newest - USUAL_SPAN);
  const from = Math.min(at ?? range.newest, Math.max(range.oldest, Number(params.from) || usual));
  const time = useTimeOf(from);
  const text = t.time.moment(from, time && clock(time));
  const found = useAsync(signal => changedObjects({ namespace, people: params.people }, from, at, signal), [from, at, params.people], at ? 0 : 10_000);
  const show = ({ objects, cutAt, ...span }) => html`
    ${!objects.length && html`<${Quiet}>${t.compare.none}<//>`}
    ${cutAt && html`<${Quiet}>${t.compare.cut(cutAt)}<//>`}
    <ul class="stack">${objects.map(([key, changes], index) => html`<${Changed} key=${key} changes=${changes} ...${span} startsOpen=${index < OPEN_AT_FIRST} />`)}</ul>`;
  return html`<div class="card span">
      <p><span class="quiet">${t.compare.from}</span> <strong>${text}</strong></p>
      <${RevisionSlider} label=${t.compare.slider} text=${text} min=${range.oldest} max=${range.newest} value=${from} onChange=${value => adjust({ from: value })} />
      <p><span class="quiet">${t.compare.to}</span> <strong>${at ? t.time.moment(at) : t.compare.now}</strong></p>
    </div>
    <${Loaded} state=${found} show=${show} />`;
}

export default function Compare(props) {
  const range = kept.use();
  return html`<${Heading} title=${t.views.compare} note=${props.namespace || t.allNamespaces}>
      <${PeopleOnly} on=${props.params.people} onChange=${people => adjust({ people })} />
    <//>
    ${range && html`<${Comparison} ...${props} range=${range} />`}`;
}
