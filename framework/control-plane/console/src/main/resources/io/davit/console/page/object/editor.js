// The YAML editor, with field managers in the margin and schema-based completion.
// It uses a plain textarea, which works with screen readers and phones; syntax highlighting is drawn in a layer behind it.
import { html, useAsync, useLayoutEffect, useMemo, useRef, useState } from '../ui.js';
import { permission, useAllowed } from '../api/access.js';
import { drafts } from '../api/drafts.js';
import { loadSchema } from '../api/schema.js';
import { pathText, without } from '../model/changes.js';
import { isSecret } from '../model/secret.js';
import { completions, fromYaml, outline, ownersOf, toYaml } from '../model/yaml.js';
import { Problem } from '../parts/basics.js';
import { t } from '../texts.js';
import { Restore, Review } from './review.js';

/** Longer documents get no highlighting or margin, to keep typing responsive. */
const MAX_DECORATED = 3000;
const LINE_REM = 1.25;
const MAX_CHOICES = 10;

const textOf = object => toYaml({ ...object, metadata: without(object.metadata, ['managedFields']) });

const newer = (one, other) => (other?.metadata.resourceVersion - one.metadata.resourceVersion > 0 ? other : one);

export function useDraft(kind, { namespace = '', name }) {
  const key = `${kind.id}/${namespace}/${name}`;
  const all = drafts.use();
  return [all.get(key), draft => {
    if (draft) all.set(key, draft);
    else all.delete(key);
    drafts.set(all);
  }];
}

/** The parser's reason may quote the text, as for a password that starts with `*`. */
function parse(kind, text) {
  try {
    return { value: fromYaml(text) };
  } catch (error) {
    return { error: { message: error.mark ? t.editor.syntax(error.mark.line + 1, isSecret(kind, []) ? t.editor.invalid : error.reason) : error.message } };
  }
}

function caretOf({ value, selectionStart }) {
  const before = value.slice(0, selectionStart).split('\n');
  return { row: before.length - 1, column: before.at(-1).length };
}

/** Unlike setting the value, this can be undone. */
const insert = text => document.execCommand('insertText', false, text);

function Margin({ owners, managers }) {
  return html`<div class="margin ${managers.length ? '' : 'narrow'}" aria-hidden="true">${owners.map((names, row) => html`
    <div class=${names.length ? `owner-${managers.indexOf(names[0]) % 5}` : ''} title=${names.join(', ')}>
      <span>${String(names) === String(owners[row - 1]) ? '' : names.join(', ')}</span><span>${row + 1}</span></div>`)}</div>`;
}

function coloured(line, { keyStart = 0, keyEnd = 0, isText }) {
  if (!isText && line[keyStart] === '#') return html`<span class="quiet">${`${line}\n`}</span>`;
  return [line.slice(0, keyStart), html`<b>${line.slice(keyStart, keyEnd)}</b>`, `${line.slice(keyEnd)}\n`];
}

/** The text of a new object ends with `template`. */
export function Editor({ kind, object, template = '', at, isNew, isDeleted, focus, onSaved }) {
  const area = useRef();
  const [unsaved, setDraft] = useDraft(kind, object.metadata);
  const draft = at ? undefined : unsaved;
  const [caret, setCaret] = useState({ row: 0, column: 0 });
  const [offer, setOffer] = useState();
  const [reviewing, setReviewing] = useState(false);
  const schemaAt = useAsync(signal => loadSchema(kind, signal), [kind.id]).value ?? (() => undefined);
  // a new object's namespace is part of the text, so its dry run decides
  const { allowed } = useAllowed({ allowed: isNew || isDeleted ? [] : [permission('patch', kind, object.metadata)] });
  const readOnly = Boolean(at) || allowed === false || !kind.verbs.includes(isNew ? 'create' : 'patch');
  // do not update the text while it has focus
  const [held, setHeld] = useState();
  // the response to a write may arrive before its watch event
  const [written, setWritten] = useState();
  const base = at ? object : draft?.base ?? newer(held ?? object, written);
  const original = useMemo(() => textOf(base) + template, [base, template]);
  const text = draft?.text ?? original;
  const parsed = useMemo(() => parse(kind, text), [text]);
  const lines = useMemo(() => text.split('\n'), [text]);
  const places = useMemo(() => outline(lines), [lines]);
  const decorated = lines.length <= MAX_DECORATED;
  const managed = base.metadata.managedFields ?? [];
  const ownersAt = place => (place.keyEnd === place.keyStart && !place.isText && typeof place.path.at(-1) !== 'number' ? [] : ownersOf(managed, parsed.value ?? base, place.path));
  const owners = useMemo(() => (decorated ? places.map(ownersAt) : []), [places, base]);
  useLayoutEffect(() => {
    if (!focus) return;
    // a browser would start at the end, and a new object starts with its empty name
    const start = isNew ? text.indexOf("''") + 1 : 0;
    area.current.setSelectionRange(start, start);
    area.current.focus();
    setCaret(caretOf(area.current));
  }, [focus]);

  const suggest = asked => {
    const now = area.current.value.split('\n');
    const { row, column } = caretOf(area.current);
    const { start, choices } = completions(schemaAt, outline(now), now, row, column);
    setOffer(choices.length && (asked || start < column) ? { row, start, choices, active: 0 } : undefined);
  };
  const accept = choice => {
    const end = area.current.selectionStart;
    area.current.setSelectionRange(end - caretOf(area.current).column + offer.start, end);
    insert(choice.text);
    suggest(true);
  };
  const input = ({ target }) => {
    setDraft(target.value === original ? undefined : { base, text: target.value });
    setCaret(caretOf(target));
    suggest(false);
  };
  const review = () => draft && parsed.value && setReviewing(true);
  const newLine = () => {
    const { row, column } = caretOf(area.current);
    const before = area.current.value.split('\n')[row].slice(0, column);
    insert(`\n${' '.repeat(/^[ -]*/.exec(before)[0].length + (/:$|: \|-?$/.test(before) ? 2 : 0))}`);
  };
  const keyDown = event => {
    const move = by => setOffer({ ...offer, active: (offer.active + by + offer.choices.length) % offer.choices.length });
    const take = () => accept(offer.choices[offer.active]);
    const keys = event.ctrlKey || event.metaKey
      ? { ' ': () => suggest(true), s: review }
      : offer ? { ArrowDown: () => move(1), ArrowUp: () => move(-1), Enter: take, Tab: take, Escape: () => setOffer() } : { Enter: newLine };
    if (offer && /^(ArrowLeft|ArrowRight|Home|End)$/.test(event.key)) setOffer();
    if (readOnly || event.isComposing || !keys[event.key]) return;
    event.preventDefault();
    keys[event.key]();
  };
  const moved = ({ target }) => setCaret(caretOf(target));
  const leave = () => {
    setOffer();
    setHeld();
  };
  const saved = result => {
    setReviewing(false);
    setWritten(result);
    setDraft();
    onSaved?.(result);
  };

  const closeReview = () => setReviewing(false);
  // a manifest without a namespace belongs to the selected one
  const edited = parsed.value && { ...parsed.value, metadata: { ...parsed.value.metadata, namespace: parsed.value.metadata.namespace || object.metadata.namespace } };
  // a spec that has only comments would be dropped, and its defaults with it
  if (isNew && edited?.spec === null) edited.spec = {};

  const place = places[Math.min(caret.row, places.length - 1)];
  const chosen = offer?.choices[offer.active];
  const firstChoice = Math.max(0, (offer?.active ?? 0) - MAX_CHOICES + 1);
  return html`<div class="tools bar">
      <span class="quiet">${at ? t.editor.past : allowed === false ? t.editor.forbidden : readOnly ? '' : t.editor.hint}</span>
      ${!readOnly && allowed && html`<button disabled=${!draft} onClick=${() => setDraft()}>${t.editor.discard}</button>
        <button class="primary" disabled=${!draft || !parsed.value} onClick=${review}>${t.editor.review}</button>`}
    </div>
    <div class="editor"><div>
      ${decorated && html`<${Margin} owners=${owners} managers=${[...new Set(managed.map(entry => entry.manager))]} />`}
      <div class="code">
        <pre aria-hidden="true">${decorated ? lines.map((line, row) => coloured(line, places[row])) : `${text}\n`}</pre>
        <textarea ref=${area} value=${text} readonly=${readOnly} wrap="off" spellcheck=${false} autocapitalize="off" autocomplete="off"
          aria-label=${t.editor.label} aria-describedby="field-help" aria-autocomplete="list"
          aria-controls=${offer && 'completions'} aria-activedescendant=${offer && `completion-${offer.active}`}
          onInput=${input} onKeyDown=${keyDown} onKeyUp=${moved} onClick=${event => { moved(event); setOffer(); }}
          onFocus=${() => readOnly || setHeld(object)} onBlur=${leave} />
        ${offer && html`<ul id="completions" class="choices" role="listbox" aria-label=${t.editor.completions}
          style=${{ top: `${(offer.row + 1) * LINE_REM + 0.5}rem`, left: `${offer.start}ch` }}>
          ${offer.choices.map((choice, index) => index >= firstChoice && index < firstChoice + MAX_CHOICES && html`
            <li id="completion-${index}" role="option" aria-selected=${index === offer.active}
              onMouseDown=${event => { event.preventDefault(); accept(choice); }}>${choice.name}<span class="quiet">${choice.type}</span></li>`)}
        </ul>`}
      </div>
    </div></div>
    <div id="field-help" class="field-help">
      ${parsed.error && !offer ? html`<${Problem} error=${parsed.error} />` : html`
        <p><code>${pathText(chosen?.type ? [...place.parent, chosen.name] : place.path)}</code> <span class="quiet">${t.editor.owners(ownersAt(place))}</span></p>
        <p class="quiet">${chosen?.description ?? schemaAt(place.path)?.description}</p>`}
    </div>
    ${reviewing && (isDeleted
      ? html`<${Restore} kind=${kind} title=${t.review.title} past=${edited} onSaved=${saved} onClose=${closeReview} />`
      : html`<${Review} kind=${kind} title=${t.review.title} edit=${{ base: isNew ? undefined : base, edited }} onSaved=${saved} onClose=${closeReview} />`)}`;
}
