// The ":" command palette, as in k9s. Accepts any name of a kind with an optional namespace, a view, or a search.
import { html, submit, useState } from '../ui.js';
import { titleOf } from '../api/kinds.js';
import { go, link } from '../route.js';
import { t } from '../texts.js';
import { Dialog } from './basics.js';

const MOST = 8;

function choicesFor(offer, text) {
  const [word = '', namespace] = text.trim().toLowerCase().split(/\s+/);
  const params = namespace ? { ns: namespace === 'all' ? '' : namespace } : {};
  const rank = names => [name => name === word, name => name.startsWith(word), name => name.includes(word)].findIndex(test => names.some(test));
  const views = offer.views.map(name => ({ text: t.views[name], target: link([name], params), rank: rank([name, t.views[name].toLowerCase()]) }));
  const lists = (offer.kinds ?? []).map(kind => ({
    text: titleOf(kind),
    note: [...kind.shortNames, kind.group].filter(Boolean).join(' · '),
    target: link(['list', kind.id], params),
    rank: rank([kind.plural, kind.kind.toLowerCase(), kind.id, ...kind.shortNames]),
  }));
  const found = [...views, ...lists].filter(choice => choice.rank >= 0).sort((one, other) => one.rank - other.rank).slice(0, MOST);
  return word ? [...found, { text: t.palette.search(text.trim()), target: link(['search'], { q: text.trim() }) }] : found;
}

export function Palette({ offer, onClose }) {
  const [text, setText] = useState('');
  const [active, setActive] = useState(0);
  const choices = choicesFor(offer, text);
  const choose = choice => {
    onClose();
    go(choice.target);
  };
  const move = event => {
    const by = { ArrowDown: 1, ArrowUp: choices.length - 1 }[event.key];
    if (!by) return;
    event.preventDefault();
    setActive((active + by) % choices.length);
  };
  const type = event => {
    setText(event.target.value);
    setActive(0);
  };
  return html`<${Dialog} title=${t.palette.title} onClose=${onClose}>
    <form class="palette" onSubmit=${submit(({ typed }) => choose(choicesFor(offer, typed)[active]))}>
      <input data-focus name="typed" role="combobox" aria-expanded="true" aria-controls="choices" aria-activedescendant="choice-${active}" autocomplete="off"
        autocapitalize="off" spellcheck=${false} aria-label=${t.palette.title} placeholder=${t.palette.hint} onInput=${type} onKeyDown=${move} />
      <ul id="choices" class="choices" role="listbox" aria-label=${t.palette.choices}>
        ${choices.map((choice, at) => html`<li id="choice-${at}" role="option" aria-selected=${at === active} onClick=${() => choose(choice)}>
          ${choice.text}<span class="quiet">${choice.note}</span></li>`)}
      </ul>
    </form>
  <//>`;
}
