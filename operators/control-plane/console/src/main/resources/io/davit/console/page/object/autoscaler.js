// Charts of a HorizontalPodAutoscaler's metrics and decisions.
import { html, useAsync, useRef } from '../ui.js';
import { ask, eachAtOnce } from '../api/client.js';
import { readObject } from '../api/live.js';
import { hasHistory, shownTime } from '../api/time.js';
import { itemsOf, quantity, rounded } from '../model/format.js';
import { Card, Problem, Quiet } from '../parts/basics.js';
import { Chart } from '../parts/chart.js';
import { t } from '../texts.js';

/** Returns the field of a metric's spec or status that matches its type, such as `resource`. */
const sourceOf = metric => metric[metric.type.charAt(0).toLowerCase() + metric.type.slice(1)] ?? {};

const nameOf = source => source.metric?.name ?? [source.container, source.name].filter(Boolean).join('/');

function chartOfMetric(metric, states, until) {
  const source = sourceOf(metric);
  const field = ['averageUtilization', 'averageValue', 'value'].find(name => source.target?.[name] !== undefined);
  const measured = ({ status }) => itemsOf(status?.currentMetrics).map(sourceOf).find(each => nameOf(each) === nameOf(source))?.current?.[field];
  const points = states.filter(({ state }) => measured(state) !== undefined).map(({ time, state }) => [time, quantity(measured(state))]);
  return html`<${Chart} title=${nameOf(source)} points=${points} until=${until} limit=${{ label: t.autoscaler.target, value: quantity(source.target?.[field]) }}
    format=${value => rounded(value) + (field === 'averageUtilization' ? '%' : '')} />`;
}

/** The load recorded in the HPA's annotation, if recording is enabled. It goes back further than the retained revisions. */
function recordedLoads({ metadata }, until) {
  try {
    return Object.entries(JSON.parse(metadata.annotations['hpa.davit.io/history']).load).map(([name, { points }]) => html`
      <${Chart} title=${t.autoscaler.load(name)} format=${rounded} until=${until} points=${points.map(([seconds, milli]) => [seconds * 1000, milli / 1000])} />`);
  } catch {
    return [];
  }
}

export function Autoscaler({ kind, object, namespace, name, at }) {
  const byRevision = useRef(new Map()).current;
  const revision = Number(object.metadata.resourceVersion);
  const read = useAsync(async signal => {
    if (!hasHistory()) {
      byRevision.set(revision, { time: Date.now(), state: object });
      return;
    }
    const { items } = await ask('changes', { resource: kind.id, namespace, name, to: at }, signal);
    await eachAtOnce(items.filter(item => item.time && !byRevision.has(item.revision)), async item => {
      const state = await readObject(kind, namespace, name, item.revision, signal);
      if (state) byRevision.set(item.revision, { time: Date.parse(item.time), state });
    });
  }, [revision]);
  const until = shownTime.use() ?? Date.now();
  const known = [...byRevision].filter(([each]) => each <= revision).sort(([one], [other]) => one - other).map(([, each]) => each);
  const states = known.length ? known : [{ time: until, state: object }];
  const replicas = states.filter(({ state }) => state.status?.desiredReplicas > 0).map(({ time, state }) => [time, state.status.desiredReplicas]);
  return html`<${Card} title=${t.autoscaler.title} wide><${Problem} error=${read.error} />
    ${!replicas.length && html`<${Quiet}>${t.autoscaler.undecided}<//>`}
    <div class="charts">
      <${Chart} title=${t.autoscaler.replicas} points=${replicas} format=${rounded} until=${until} limit=${{ label: t.autoscaler.most, value: object.spec.maxReplicas }} />
      ${itemsOf(object.spec.metrics).map(metric => chartOfMetric(metric, states, until))}
      ${recordedLoads(object, until)}
    </div>
  <//>`;
}
