// The server's retained revisions and their changes.
import { pause, shared, useAsync, useNow, useState, useTask } from '../ui.js';
import { ask } from './client.js';
import { session } from './session.js';

const POLL_EVERY = 2000;

export const hasHistory = () => !session.get().local;

/** `{oldest, newest}`; undefined until it is known. */
export const kept = shared(undefined);

/** The time of the displayed revision in milliseconds; undefined in live mode or if unknown. */
export const shownTime = shared(undefined);

export async function refreshKept(signal) {
  const { oldest, newest } = await ask('revisions', {}, signal);
  if (oldest !== kept.get()?.oldest || newest !== kept.get()?.newest) kept.set({ oldest, newest });
}

/** Resolves to the time of a revision in milliseconds; undefined without a revision or if unknown. */
export const timeOf = async (revision, signal) => (revision ? Date.parse((await ask('revisions', { at: revision }, signal)).time) || undefined : undefined);

export const useTimeOf = revision => useAsync(signal => timeOf(revision, signal), [revision]).value;

/** The reference time for ages. */
export function useClock() {
  const now = useNow();
  return shownTime.use() ?? now;
}

/** Changes, newest first, up to the revision `at` or live. `older()` loads the next page, if there is one. */
export function useChanges(query, at) {
  const [state, setState] = useState({ items: [], loading: true });
  const identity = JSON.stringify([query, at]);
  useTask(async signal => {
    let from;
    do {
      try {
        const page = await ask('changes', { ...query, from, to: at }, signal);
        const follows = from !== undefined && !page.next;
        from = page.to;
        setState(before => {
          if (!follows) return { items: page.items, next: page.next, identity };
          const items = [...page.items, ...before.items];
          const most = Math.max(500, before.items.length);
          return { items: items.slice(0, most), next: items[most]?.revision ?? before.next, identity };
        });
      } catch (error) {
        if (!signal.aborted) setState(before => ({ ...before, loading: false, error }));
      }
      do await pause(POLL_EVERY, signal);
      while (document.hidden && !signal.aborted);
    } while ((!at || from === undefined) && !signal.aborted);
  }, [identity]);
  const older = async () => {
    const page = await ask('changes', { ...query, to: state.next });
    setState(now => (now.identity === identity && now.next === state.next ? { identity, items: [...now.items, ...page.items], next: page.next } : now));
  };
  return { ...state, older: state.next && older };
}
