// CPU and memory over time. The metrics API only reports current values, so the page samples it.
import { shared, useEffect } from '../ui.js';
import { quantity } from '../model/format.js';
import { json } from './client.js';

const EVERY = 5000;
const KEPT_SAMPLES = 720;

/** Recently viewed sources keep being sampled, so that their charts have no gap when the user returns. */
const KEPT_SOURCES = 6;

const sources = new Map();
const sampled = shared(0);

async function sample(source) {
  try {
    const answer = await json(source.path);
    const items = (answer.items ?? [answer]).filter(item => !source.except.includes(item.metadata.name));
    const usages = items.flatMap(item => item.containers ?? [item]).map(each => each.usage ?? {});
    const total = resource => usages.reduce((sum, usage) => sum + quantity(usage[resource]), 0);
    source.samples = [...source.samples, { time: Date.now(), cpu: total('cpu'), memory: total('memory') }].slice(-KEPT_SAMPLES);
    source.error = undefined;
  } catch (error) {
    source.error = error;
  }
  sampled.set(sampled.get() + 1);
}

let round = 0;
setInterval(() => {
  round++;
  if (document.hidden) return;
  sources.forEach(source => {
    if (source.viewers > 0 || (round % 3 === 0 && !source.error)) sample(source);
  });
}, EVERY);

/**
 * Returns `{samples, error}` for the total usage at a path under `/apis/metrics.k8s.io/v1beta1/`. For a subset of its objects, `id` identifies
 * the subset and `except` has the names to leave out.
 */
export function useUsage(below, { id = below, except = [] } = {}) {
  sampled.use();
  useEffect(() => {
    const source = sources.get(id) ?? { samples: [], viewers: 0 };
    Object.assign(source, { path: `/apis/metrics.k8s.io/v1beta1/${below}`, except });
    sources.delete(id);
    sources.set(id, source);
    if (sources.size > KEPT_SOURCES) sources.delete(sources.keys().next().value);
    source.viewers++;
    sample(source);
    return () => source.viewers--;
  }, [id, below, except.join()]);
  return sources.get(id) ?? { samples: [] };
}
