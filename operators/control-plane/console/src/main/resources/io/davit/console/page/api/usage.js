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

async function sample(source, path) {
  try {
    const answer = await json(path);
    const usages = (answer.items ?? [answer]).flatMap(item => item.containers ?? [item]).map(each => each.usage ?? {});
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
  sources.forEach((source, path) => {
    if (source.viewers > 0 || (round % 3 === 0 && !source.error)) sample(source, path);
  });
}, EVERY);

/** Returns `{samples, error}` for the total usage at a path under `/apis/metrics.k8s.io/v1beta1/`. */
export function useUsage(below) {
  const path = `/apis/metrics.k8s.io/v1beta1/${below}`;
  sampled.use();
  useEffect(() => {
    const source = sources.get(path) ?? { samples: [], viewers: 0 };
    sources.delete(path);
    sources.set(path, source);
    if (sources.size > KEPT_SOURCES) sources.delete(sources.keys().next().value);
    source.viewers++;
    sample(source, path);
    return () => source.viewers--;
  }, [path]);
  return sources.get(path) ?? { samples: [] };
}
