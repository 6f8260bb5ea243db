// Renders the output of `davit explain`: the first sentence as a summary, and the rest as details.
import { html, useAsync } from '../ui.js';
import { ask } from '../api/client.js';
import { t } from '../texts.js';
import { Loaded, Preformatted, Quiet } from './basics.js';

/** Reloads when `version` changes. With `folded`, the details start collapsed. A user who lacks a permission gets the `fallback` sentence. */
export function Explanation({ topic, query, version, folded, every, fallback }) {
  const answer = useAsync(signal => ask(topic, query, signal), [topic, JSON.stringify(query), version], every);
  const show = ({ text }) => {
    const [sentence, ...rest] = text.trim().split('\n');
    const details = html`<${Preformatted} label=${t.why.details}>${rest.join('\n').replace(/^\n+/, '')}<//>`;
    return html`<p class="verdict">${sentence}</p>
      ${rest.length > 0 && (folded ? html`<details><summary>${t.why.details}</summary>${details}</details>` : details)}`;
  };
  const forbidden = html`${fallback && html`<p class="verdict">${fallback}</p>`}<${Quiet}>${t.why.forbidden}<//>`;
  return html`<${Loaded} state=${answer} show=${show} forbidden=${forbidden} />`;
}
