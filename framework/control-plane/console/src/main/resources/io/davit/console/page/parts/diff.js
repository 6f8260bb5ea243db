// Renders field changes as removed and added YAML lines.
import { html } from '../ui.js';
import { pathText } from '../model/changes.js';
import { isSecret } from '../model/secret.js';
import { toYaml } from '../model/yaml.js';
import { t } from '../texts.js';
import { Quiet } from './basics.js';

const MAX_LINES = 200;

function linesOf(value) {
  if (value === undefined) return [];
  return (typeof value === 'string' && value.includes('\n') ? value : toYaml(value)).replace(/\n$/, '').split('\n');
}

/** Trims the leading and trailing lines that both sides share. */
function differing(before, after) {
  let start = 0;
  while (start < before.length && before[start] === after[start]) start++;
  let end = 0;
  while (end < Math.min(before.length, after.length) - start && before.at(-1 - end) === after.at(-1 - end)) end++;
  const trimmed = [before, after].map(lines => lines.slice(start, lines.length - end));
  return trimmed.some(lines => lines.length) ? trimmed : [before, after];
}

const cut = lines => (lines.length > MAX_LINES ? [...lines.slice(0, MAX_LINES), t.more(lines.length - MAX_LINES)] : lines).join('\n');

/** Values of Secrets are never shown. */
export function Diff({ changes, kind }) {
  if (!changes.length) return html`<${Quiet}>${t.diff.none}<//>`;
  const entry = change => {
    const [removed, added] = isSecret(kind, change.path)
      ? [change.before, change.after].map(value => (value === undefined ? [] : [t.diff.secret]))
      : differing(linesOf(change.before), linesOf(change.after));
    return html`<li><code>${pathText(change.path)}</code>
      ${removed.length > 0 && html`<del><span class="unseen">${t.diff.before}</span>${cut(removed)}</del>`}
      ${added.length > 0 && html`<ins><span class="unseen">${t.diff.after}</span>${cut(added)}</ins>`}
    </li>`;
  };
  return html`<ul class="diff">${changes.map(entry)}</ul>`;
}
