// Follows a container's log.
import { RETRY_AFTER, html, pause, useLayoutEffect, useRef, useState, useTask } from '../ui.js';
import { lines, request } from '../api/client.js';
import { pathOfObject } from '../api/kinds.js';
import { useKeys } from '../keys.js';
import { Problem, Quiet } from '../parts/basics.js';
import { t } from '../texts.js';

const KEPT_LINES = 5000;
const DRAW_EVERY = 100;

/** ANSI escape sequences. */
const withoutEscapes = text => text.replace(/\x1b\[[0-9;?]*[A-Za-z]/g, '');

export function useContainer({ metadata, spec }) {
  const names = [...spec.containers, ...(spec.initContainers ?? []), ...(spec.ephemeralContainers ?? [])].map(each => each.name);
  const [container, choose] = useState(names.find(name => name === metadata.annotations?.['kubectl.kubernetes.io/default-container']) ?? names[0]);
  const choice = html`<select aria-label=${t.logs.container} value=${container} onChange=${event => choose(event.target.value)}>
    ${names.map(name => html`<option>${name}</option>`)}</select>`;
  return [container, choice];
}

/** Text that auto-scrolls to its end, unless the user has scrolled up. */
function Output({ label, text }) {
  const box = useRef();
  const atEnd = useRef(true);
  useLayoutEffect(() => {
    if (atEnd.current) box.current.scrollTop = box.current.scrollHeight;
  }, [text]);
  const scrolled = ({ target }) => (atEnd.current = target.scrollHeight - target.scrollTop - target.clientHeight < 30);
  return html`<pre ref=${box} class="output" tabindex="0" role="log" aria-live="off" aria-label=${label} onScroll=${scrolled}>${text}</pre>`;
}

export function Logs({ kind, object, at }) {
  const field = useRef();
  const [container, choice] = useContainer(object);
  const [options, setOptions] = useState({ previous: false, timestamps: false });
  const [filter, setFilter] = useState('');
  const [log, setLog] = useState({ lines: [] });
  const status = [...(object.status?.containerStatuses ?? []), ...(object.status?.initContainerStatuses ?? [])].find(each => each.name === container);
  const isRunning = Boolean(status?.state?.running);
  useKeys({ '/': () => field.current.select() });
  useTask(async signal => {
    let kept = [];
    let timer;
    const draw = () => {
      timer = undefined;
      if (!signal.aborted) setLog({ lines: kept });
    };
    const read = async () => {
      const query = { container, ...options, follow: !options.previous, tailLines: KEPT_LINES };
      const response = await request(`${pathOfObject(kind, object)}/log`, { query, accept: '*/*', signal });
      kept = [];
      timer ??= setTimeout(draw, DRAW_EVERY);
      for await (const batch of lines(response)) {
        kept = kept.concat(batch.map(withoutEscapes)).slice(-KEPT_LINES);
        timer ??= setTimeout(draw, DRAW_EVERY);
      }
    };
    // The log of a running container has no end, so a response that ends was cut off.
    while (!signal.aborted) {
      const error = await read().catch(failure => (failure instanceof TypeError ? { message: t.logs.interrupted } : failure));
      clearTimeout(timer);
      timer = undefined;
      if (!signal.aborted) setLog({ lines: kept, error });
      const isFinal = !error || error.code === 400;
      if (error?.code === 403 || (isFinal && (options.previous || !isRunning))) return;
      await pause(RETRY_AFTER, signal);
    }
  }, [object.metadata.uid, container, options, status?.restartCount, isRunning]);
  const option = name => html`<label class="check">
    <input type="checkbox" checked=${options[name]} onChange=${() => setOptions({ ...options, [name]: !options[name] })} />${t.logs[name]}</label>`;
  return html`<div class="tools bar">${choice}
      <input ref=${field} type="search" aria-label=${t.logs.filter} placeholder=${t.logs.filter} onInput=${event => setFilter(event.target.value.toLowerCase())} />
      ${option('previous')}${option('timestamps')}
    </div>
    ${at && html`<${Quiet}>${t.time.presentOnly}<//>`}
    ${log.error?.code === 400 ? html`<${Quiet}>${t.logs.none(log.error.message)}<//>` : html`<${Problem} error=${log.error} />`}
    <${Output} label=${t.object.tabs.logs} text=${log.lines.filter(line => line.toLowerCase().includes(filter)).join('\n')} />`;
}
