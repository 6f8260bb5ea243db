// Time series charts.
import { html } from '../ui.js';
import { shownTime } from '../api/time.js';
import { useUsage } from '../api/usage.js';
import { bytes, clock, cores } from '../model/format.js';
import { route } from '../route.js';
import { t } from '../texts.js';
import { Card, Quiet } from './basics.js';

const SHORTEST_SPAN = 60_000;

/** How long a usage sample stays valid. Hidden tabs take no samples, which leaves gaps. */
const SAMPLE_HOLDS = 30_000;

/** Returns `[start, end, value]` for each point, grouped into gapless runs. */
function runsOf(points, until, holds) {
  const runs = [];
  points.forEach(([time, value], at) => {
    const step = [time, Math.min(points[at + 1]?.[0] ?? until, time + holds), value];
    if (runs.at(-1)?.at(-1)[1] === time) runs.at(-1).push(step);
    else runs.push([step]);
  });
  return runs;
}

/**
 * Each value holds until the next one, for `holds` milliseconds at most. `points` are `[time, value]`, the oldest first; `limit` is `{label, value}`,
 * drawn as a dashed line, and with `isCapacity` also as a meter.
 */
export function Chart({ title, points, format, limit, until = Date.now(), holds = Infinity }) {
  if (!points.length) return null;
  const from = Math.min(points[0][0], until - SHORTEST_SPAN);
  const values = points.map(([, value]) => value);
  const peak = Math.max(...values);
  // a much higher limit would flatten the line
  const showsLimit = limit?.value > 0 && limit.value <= 5 * peak;
  const top = Math.max(peak, showsLimit ? limit.value : 0) * 1.2 || 1;
  const x = time => (((time - from) / (until - from)) * 100).toFixed(2);
  const y = value => (100 - (value / top) * 100).toFixed(2);
  const runs = runsOf(points, until, holds);
  const line = run => `M${Math.min(x(run[0][0]), 99)} ${y(run[0][2])}${run.map(([, end, value]) => `V${y(value)}H${x(end)}`).join('')}`;
  const area = run => `${line(run)}V100H${Math.min(x(run[0][0]), 99)}Z`;
  const summary = t.usage.summary(title, format(values.at(-1)), format(Math.min(...values)), format(peak), clock(points[0][0]));
  const capacity = limit?.isCapacity && limit.value > 0 && html`<label class="meter quiet"><span>${Math.round((100 * values.at(-1)) / limit.value)}%</span>
    <progress max=${limit.value} value=${values.at(-1)} /><span>${limit.label} ${format(limit.value)}</span></label>`;
  return html`<figure class="chart">
    <figcaption><span>${title}</span> <strong>${format(values.at(-1))}</strong>
      <span class="quiet">${t.usage.peak(format(peak))}${limit?.value && !capacity ? ` · ${limit.label} ${format(limit.value)}` : ''}</span></figcaption>
    ${capacity}
    <svg viewBox="0 0 100 100" preserveAspectRatio="none" role="img" aria-label=${summary}>
      <path class="grid" d="M0 25H100M0 50H100M0 75H100" />
      <path class="area" d=${runs.map(area).join('')} />
      <path class="line" d=${runs.map(line).join('')} />
      ${showsLimit && html`<path class="limit" d=${`M0 ${y(limit.value)}H100`} />`}
    </svg>
    <div class="axis quiet" aria-hidden="true"><span>${clock(from)}</span><span>${clock(until)}</span></div>
  </figure>`;
}

/** Returns the `limits` of `Usage`, from the amount of each resource. */
export const limitsOf = (label, amount) => Object.fromEntries(['cpu', 'memory'].map(name => [name, { label, value: amount(name), isCapacity: true }]));

/** CPU and memory charts for a metrics API path, up to the displayed time. */
export function Usage({ path, limits = {}, subset }) {
  const { samples, error } = useUsage(path, subset);
  const past = shownTime.use();
  if (error?.code === 403) return null;
  const until = route.get().at ? past ?? 0 : Date.now();
  const shown = samples.filter(each => each.time <= until);
  const chart = (resource, format) => html`<${Chart} title=${t.usage[resource]} format=${format} until=${until} holds=${SAMPLE_HOLDS} limit=${limits[resource]}
    points=${shown.map(each => [each.time, each[resource]])} />`;
  const reason = route.get().at ? t.usage.notThen : error ? t.usage.none(error.code === 404 && !error.reason ? t.usage.noServer : error.message) : t.loading;
  return html`<${Card} title=${t.usage.title} wide>
    ${shown.length ? html`<div class="charts">${chart('cpu', cores)}${chart('memory', bytes)}</div>` : html`<${Quiet}>${reason}<//>`}
  <//>`;
}
