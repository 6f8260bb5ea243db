// The keys of a Secret. A value is shown only on request.
import { html, useState } from '../ui.js';
import { Card, SimpleTable } from '../parts/basics.js';
import { t } from '../texts.js';

const decoded = base64 => Uint8Array.from(atob(base64), each => each.charCodeAt(0));

function textOf(base64) {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(decoded(base64));
  } catch {
    return t.secret.binary(base64);
  }
}

export function Secret({ object: { type, data = {} } }) {
  const [revealed, setRevealed] = useState([]);
  const row = key => {
    const value = data[key] ?? '';
    const isRevealed = revealed.includes(key);
    const toggle = () => setRevealed(isRevealed ? revealed.filter(each => each !== key) : [...revealed, key]);
    const word = isRevealed ? t.secret.hide : t.secret.reveal;
    return [key, t.secret.size(decoded(value).length), html`<button class="link" aria-label=${`${word} ${key}`} aria-expanded=${isRevealed} onClick=${toggle}>${word}</button>
      ${isRevealed && html`<div><code class="message">${textOf(value)}</code></div>`}`];
  };
  return html`<${Card} title=${t.summary.data} wide tools=${html`<code>${type}</code>`}>
    <div class="secret"><${SimpleTable} label=${t.summary.data} columns=${t.secret.columns} rows=${Object.keys(data).sort().map(row)} empty=${t.secret.none} /></div>
  <//>`;
}
