// An interactive shell in a container, like `kubectl exec -it`.
import { html, useAsync, useEffect, useRef, useState, useTask } from '../ui.js';
import { useAllowed } from '../api/access.js';
import { exec, toExec } from '../api/exec.js';
import { pathOfObject } from '../api/kinds.js';
import { Loaded, Quiet } from '../parts/basics.js';
import { loadTerminal, openTerminal, setScreenReaderMode } from '../parts/terminal.js';
import { t } from '../texts.js';
import { useContainer } from './logs.js';

const COMMAND = ['sh', '-c', 'export TERM=xterm-256color; command -v bash >/dev/null && exec bash; exec sh'];

/** Nothing runs in the container until the user connects: a link to this tab starts no process. */
function Session({ kind, object }) {
  const [container, choice] = useContainer(object);
  const box = useRef();
  const button = useRef();
  const shell = useRef();
  const [terminal, setTerminal] = useState();
  const [state, setState] = useState({ message: t.shell.hint });
  const end = message => {
    shell.current?.close();
    shell.current = undefined;
    setState({ message });
  };
  useTask(signal => {
    const opened = openTerminal(box.current, signal);
    opened.onData(text => shell.current?.write(new TextEncoder().encode(text)));
    opened.onBinary(text => shell.current?.write(Uint8Array.from(text, each => each.charCodeAt(0))));
    opened.onResize(size => shell.current?.resize(size));
    setTerminal(opened);
    button.current.focus();
  }, []);
  useEffect(() => () => end(t.shell.hint), [container]);
  const connect = () => {
    terminal.reset();
    shell.current = exec(pathOfObject(kind, object), container, COMMAND, {
      onOutput: bytes => terminal.write(bytes),
      onEnd: ({ wasOpen, status }) => end(status?.message ?? (status ? t.shell.ended : wasOpen ? t.shell.lost : t.shell.refused)),
    });
    shell.current.resize(terminal);
    setState({ isConnected: true, message: t.shell.keys });
    terminal.focus();
  };
  return html`<div class="tools bar">${choice}<span class="quiet" role="status">${state.message}</span>
      <label class="check"><input type="checkbox" disabled=${!terminal} onChange=${event => setScreenReaderMode(terminal, event.target.checked)} />${t.shell.screenReader}</label>
      <button ref=${button} class=${state.isConnected ? '' : 'primary'} onClick=${() => (state.isConnected ? end(t.shell.ended) : terminal && connect())}>
        ${state.isConnected ? t.shell.disconnect : t.shell.connect}</button>
    </div>
    <div class="screen"><div ref=${box}></div></div>`;
}

export function Shell({ kind, object, at }) {
  const { allowed } = useAllowed({ allowed: toExec(kind, object.metadata) });
  const library = useAsync(loadTerminal, []);
  if (at) return html`<${Quiet}>${t.shell.past}<//>`;
  if (allowed === false) return html`<${Quiet}>${t.shell.forbidden}<//>`;
  return allowed && html`<${Loaded} state=${library} show=${() => html`<${Session} kind=${kind} object=${object} />`} />`;
}
