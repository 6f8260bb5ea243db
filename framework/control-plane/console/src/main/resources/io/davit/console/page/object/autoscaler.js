// Charts of the metrics and decisions of a HorizontalPodAutoscaler or an Autoscaler.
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

/** A trigger reports its total, so a target per replica is compared with the total divided by the replicas. */
function chartOfTrigger({ name, target }, states, until) {
  const points = states.flatMap(({ time, state: { status } }) => itemsOf(status?.triggers)
    .filter(each => each.name === name && each.value !== undefined)
    .map(each => [time, Number(each.value) / (target.value === undefined ? Math.max(1, status.currentReplicas) : 1)]));
  return html`<${Chart} title=${name} points=${points} until=${until} format=${rounded}
    limit=${{ label: t.autoscaler.target, value: quantity(target.value ?? target.averageValue) }} />`;
}

/** The load recorded in an Autoscaler's status or an HPA's annotation. It goes back further than the retained revisions. */
function recordedLoads({ metadata, status }, until) {
  try {
    return Object.entries(JSON.parse(status?.history ?? metadata.annotations['hpa.davit.io/history']).load).map(([name, { points }]) => html`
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
  // An HPA reports zero until its first decision.
  const least = object.spec.minReplicas === 0 ? 0 : 1;
  const replicas = states.filter(({ state }) => state.status?.desiredReplicas >= least).map(({ time, state }) => [time, state.status.desiredReplicas]);
  return html`<${Card} title=${t.autoscaler.title} wide><${Problem} error=${read.error} />
    ${!replicas.length && html`<${Quiet}>${t.autoscaler.undecided}<//>`}
    <div class="charts">
      <${Chart} title=${t.autoscaler.replicas} points=${replicas} format=${rounded} until=${until} limit=${{ label: t.autoscaler.most, value: object.spec.maxReplicas }} />
      ${itemsOf(object.spec.metrics).map(metric => chartOfMetric(metric, states, until))}
      ${itemsOf(object.spec.triggers).map(trigger => chartOfTrigger(trigger, states, until))}
      ${recordedLoads(object, until)}
    </div>
  <//>`;
}
