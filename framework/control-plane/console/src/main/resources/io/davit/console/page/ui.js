// Preact with tagged templates, and the hooks that all views use.
import { h } from './lib/preact.js';
import { useEffect, useRef, useState } from './lib/hooks.js';
import htm from './lib/htm.js';

export { render } from './lib/preact.js';
export { useEffect, useErrorBoundary, useLayoutEffect, useMemo, useRef, useState } from './lib/hooks.js';

/** Renders an unexpected JSON object as text, so that it is never mistaken for an element. Only elements have no constructor. */
function asText(child) {
  if (Array.isArray(child)) return child.map(asText);
  return child !== null && typeof child === 'object' && child.constructor !== undefined ? JSON.stringify(child) : child;
}

export const html = htm.bind((type, props, ...children) => h(type, props, ...children.map(asText)));

/** Resolves after a time, or as soon as the signal aborts. */
export function pause(millis, signal) {
  return new Promise(resolve => {
    const done = () => {
      clearTimeout(timer);
      signal.removeEventListener('abort', done);
      resolve();
    };
    const timer = setTimeout(done, millis);
    signal.addEventListener('abort', done);
  });
}

/** An effect that receives a signal, which aborts on cleanup. */
export function useTask(task, dependencies) {
  useEffect(() => {
    const control = new AbortController();
    task(control.signal);
    return () => control.abort();
  }, dependencies);
}

export const RETRY_AFTER = 2000;

/** Returns whether a request failed because the server is unreachable, overloaded or unhealthy. */
export const isTransient = error => error?.code === 0 || error?.code === 429 || error?.code >= 500;

/** Returns the result of `load`, refreshed every `every` milliseconds if given. Keeps the last value while reloading, and retries during an outage. */
export function useAsync(load, dependencies, every = 0) {
  const [state, setState] = useState({ loading: true });
  const latest = useRef();
  latest.current = load;
  useTask(async signal => {
    setState(before => (before.loading ? before : { value: before.value, loading: true }));
    let wait;
    do {
      if (!wait || !document.hidden) {
        const next = await latest.current(signal).then(value => ({ value }), error => ({ error }));
        if (signal.aborted) return;
        setState(before => (isTransient(next.error) ? { value: before.value, ...next } : next));
        wait = isTransient(next.error) ? RETRY_AFTER : every;
      }
      if (wait) await pause(wait, signal);
    } while (wait && !signal.aborted);
  }, [...dependencies, every]);
  return state;
}

/** A user action: `run` starts it, and `busy` and `error` report its state. */
export function useAction() {
  const [state, setState] = useState({});
  const run = async action => {
    setState({ busy: true });
    try {
      await action();
      setState({});
    } catch (error) {
      setState({ error });
    }
  };
  return { ...state, run };
}

/** A shared store that components subscribe to with `use()`. */
export function shared(value) {
  const listeners = new Set();
  return {
    get: () => value,
    set(next) {
      value = next;
      listeners.forEach(listener => listener());
    },
    use() {
      const [, redraw] = useState();
      const drawn = value;
      useEffect(() => {
        const listener = () => redraw({});
        listeners.add(listener);
        if (drawn !== value) listener();
        return () => listeners.delete(listener);
      }, []);
      return value;
    },
  };
}

/** The current time, updated at an interval. */
export function useNow(every = 1000) {
  const [, redraw] = useState();
  useEffect(() => {
    const timer = setInterval(() => redraw({}), every);
    return () => clearInterval(timer);
  }, [every]);
  return Date.now();
}

export const submit = action => event => {
  event.preventDefault();
  action(Object.fromEntries(new FormData(event.currentTarget)));
};
