// Single-key shortcuts. Each view adds its own while it is shown.
import { shared, useLayoutEffect, useRef } from './ui.js';

const bound = new Set();

/** Shortcuts can be disabled, as WCAG 2.1.4 requires, because speech input would trigger them. */
export const shortcutsOn = shared(localStorage.getItem('shortcuts') !== 'off');

export function switchShortcuts(on) {
  localStorage.setItem('shortcuts', on ? 'on' : 'off');
  shortcutsOn.set(on);
}

/** @param keys handlers by `KeyboardEvent.key`, prefixed with `ctrl+` if held; a handler returns false if it ignored the key */
export function useKeys(keys) {
  const latest = useRef();
  latest.current = keys;
  useLayoutEffect(() => {
    bound.add(latest);
    return () => bound.delete(latest);
  }, []);
}

addEventListener('keydown', event => {
  if (event.defaultPrevented || event.metaKey || !shortcutsOn.get() || document.querySelector('dialog[open]')) return;
  if (event.target.matches('input:not([type=range], [type=checkbox]), textarea, select')) {
    if (event.key === 'Escape') document.querySelector('main')?.focus();
    return;
  }
  // AltGr, which some keyboards need for brackets, is reported as Ctrl+Alt
  const name = (event.ctrlKey && !event.altKey ? 'ctrl+' : '') + event.key;
  if (event.altKey && !/^[[\]]$/.test(event.key)) return;
  const action = [...bound].map(keys => keys.current[name]).findLast(Boolean);
  if (action && action(event) !== false) event.preventDefault();
});
