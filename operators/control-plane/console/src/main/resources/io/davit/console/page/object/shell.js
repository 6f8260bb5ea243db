// A shell in a container, line by line. It has no TTY, so its output is plain text.
// The protocol is v4.channel.k8s.io: the first byte of a message names the stream.
import { html, useEffect, useRef, useState } from '../ui.js';
import { permission, useAllowed } from '../api/access.js';
import { url } from '../api/client.js';
import { pathOfObject } from '../api/kinds.js';
import { key } from '../api/session.js';
import { Quiet } from '../parts/basics.js';
import { t } from '../texts.js';
import { KEPT_LINES, Output, useContainer, withoutEscapes } from './logs.js';

const STDIN = 0;
const STATUS = 3;

/** A WebSocket handshake is a GET, and newer servers also require `create` for it. */
export const toExec = (kind, target) => ['get', 'create'].map(verb => permission(verb, kind, { ...target, subresource: 'exec' }));

function connect(path, container, { print, ended }) {
  const address = url(`${path}/exec`, { container, command: 'sh', stdin: true, stdout: true, stderr: true });
  const socket = new WebSocket(location.origin.replace('http', 'ws') + address, ['v4.channel.k8s.io', `key.console.davit.io.${key()}`]);
  const decoders = new Map();
  const opened = new Promise(resolve => (socket.onopen = resolve));
  let reason = t.shell.refused;
  opened.then(() => (reason = t.shell.ended));
  socket.binaryType = 'arraybuffer';
  socket.onmessage = ({ data }) => {
    const [stream] = new Uint8Array(data);
    if (!decoders.has(stream)) decoders.set(stream, new TextDecoder());
    const text = decoders.get(stream).decode(data.slice(1), { stream: true });
    if (stream !== STATUS) print(withoutEscapes(text));
    else if (text) reason = JSON.parse(text).message ?? reason;
  };
  socket.onclose = () => ended(reason);
  return {
    send: line => opened.then(() => socket.send(Uint8Array.of(STDIN, ...new TextEncoder().encode(`${line}\n`)))),
    close() {
      socket.onclose = null;
      socket.close();
    },
  };
}

/** Nothing runs in the container until the user sends a command: a link to this tab starts no process. */
export function Shell({ kind, object, at }) {
  const [container, choice] = useContainer(object);
  const { allowed } = useAllowed({ allowed: toExec(kind, object.metadata) });
  const [text, setText] = useState('');
  const field = useRef();
  const shell = useRef();
  const typed = useRef({ lines: [], back: 0 }).current;
  const print = more => setText(before => (before + more).split('\n').slice(-KEPT_LINES).join('\n'));
  const stop = () => {
    shell.current?.close();
    shell.current = undefined;
  };
  useEffect(() => {
    field.current?.focus();
    return stop;
  }, [container, Boolean(at)]);
  if (at) return html`<${Quiet}>${t.shell.past}<//>`;
  if (allowed === false) return html`<${Quiet}>${t.shell.forbidden}<//>`;
  const ended = reason => {
    shell.current = undefined;
    print(`[${reason}]\n`);
  };
  const run = event => {
    event.preventDefault();
    const line = field.current.value;
    field.current.value = '';
    Object.assign(typed, { lines: [...typed.lines, line], back: 0 });
    print(`$ ${line}\n`);
    shell.current ??= connect(pathOfObject(kind, object), container, { print, ended });
    shell.current.send(line);
  };
  const recall = event => {
    const by = { ArrowUp: 1, ArrowDown: -1 }[event.key];
    if (!by) return;
    event.preventDefault();
    typed.back = Math.max(0, Math.min(typed.lines.length, typed.back + by));
    field.current.value = typed.back ? typed.lines.at(-typed.back) : '';
  };
  const disconnect = () => {
    stop();
    ended(t.shell.ended);
  };
  return html`<div class="tools bar">${choice}<span class="quiet">${t.shell.hint}</span><button onClick=${disconnect}>${t.shell.disconnect}</button></div>
    <${Output} label=${t.object.tabs.shell} text=${text} live />
    <form class="prompt" onSubmit=${run}><span aria-hidden="true">$</span>
      <input ref=${field} aria-label=${t.shell.command} autocomplete="off" autocapitalize="off" spellcheck=${false} onKeyDown=${recall} />
      <button>${t.shell.run}</button>
    </form>`;
}
