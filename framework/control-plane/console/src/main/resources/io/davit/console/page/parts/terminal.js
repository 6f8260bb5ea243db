// A terminal emulator: xterm.js, which is loaded on first use. It draws on a canvas, so it needs no inline styles.
import { ApiError } from '../api/client.js';
import { t } from '../texts.js';

const SCROLLBACK = 5000;

let loading;
let failures = 0;

const loadStyles = () => new Promise((onload, onerror) => {
  document.head.append(Object.assign(document.createElement('link'), { rel: 'stylesheet', href: 'lib/xterm.css', onload, onerror }));
});

/** The libraries define the globals `Terminal` and `FitAddon`. A browser remembers a failed import, so each attempt has its own URL. */
export function loadTerminal() {
  loading ??= Promise.all([loadStyles(), ...['xterm', 'xterm-fit'].map(name => import(`../lib/${name}.js?${failures}`))]).catch(() => {
    loading = undefined;
    failures++;
    throw new ApiError(0, { message: t.errors.unreachable });
  });
  return loading;
}

/** xterm.js gives the rows the role `listitem`, but their parent no role. */
export function setScreenReaderMode(terminal, on) {
  terminal.setOption('screenReaderMode', on);
  terminal.element.querySelector('.xterm-accessibility-tree')?.setAttribute('role', 'list');
}

/** Opens a terminal that fills an element until the signal aborts. Requires `loadTerminal`. */
export function openTerminal(element, signal) {
  const { fontFamily, color, backgroundColor } = getComputedStyle(element);
  const terminal = new window.Terminal({ fontFamily, fontSize: 13, scrollback: SCROLLBACK, theme: { foreground: color, background: backgroundColor } });
  const fit = new window.FitAddon.FitAddon();
  terminal.loadAddon(fit);
  // the browser handles Shift+Tab, so that the keyboard is not trapped, and Ctrl+C while text is selected
  terminal.attachCustomKeyEventHandler(({ key, shiftKey, ctrlKey }) => !(key === 'Tab' && shiftKey) && !(key === 'c' && ctrlKey && terminal.hasSelection()));
  terminal.open(element);
  fit.fit();
  const observer = new ResizeObserver(() => element.clientHeight > 0 && fit.fit());
  observer.observe(element);
  signal.addEventListener('abort', () => {
    observer.disconnect();
    terminal.dispose();
  });
  return terminal;
}
