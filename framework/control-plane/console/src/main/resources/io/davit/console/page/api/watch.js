// A watch that reconnects until it is aborted.
import { pause } from '../ui.js';
import { parse } from '../model/json.js';
import { ApiError, lines, request } from './client.js';

/** Resolves when the tab is shown or hidden, or the signal aborts. */
function visibilityChange(signal) {
  return new Promise(resolve => {
    document.addEventListener('visibilitychange', resolve, { once: true, signal });
    signal.addEventListener('abort', resolve, { once: true });
  });
}

/**
 * Calls `on` for each event after `revision`, until the signal aborts or an error is thrown. `on` returns the event's revision.
 * A hidden tab closes its watches, because over HTTP/1.1 all tabs share six connections.
 */
export async function watch(path, { query, accept, revision, signal }, on) {
  while (!signal.aborted) {
    const round = new AbortController();
    const either = AbortSignal.any([signal, round.signal]);
    const changed = visibilityChange(either).then(() => round.abort());
    if (document.hidden) {
      await changed;
      continue;
    }
    try {
      const response = await request(path, { query: { ...query, watch: true, resourceVersion: revision }, accept, signal: either });
      for await (const batch of lines(response)) {
        for (const line of batch.filter(Boolean)) {
          const { type, object } = parse(line);
          if (type === 'ERROR') throw new ApiError(object.code, object);
          revision = on(type, object);
        }
      }
      await pause(500, either);
    } catch (error) {
      if (!either.aborted) throw error;
    } finally {
      round.abort();
    }
  }
}
