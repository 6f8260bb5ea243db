// The schedule of a CronJob, and its Jobs.
import { html } from '../ui.js';
import { Ago, Badge, Card, Facts } from '../parts/basics.js';
import { t } from '../texts.js';
import { Related } from './workload.js';

export function CronJob({ object: { metadata, spec, status = {} }, at }) {
  const when = time => (time ? html`<${Ago} time=${time} />` : t.cronJob.never);
  const isOwned = row => row.object.metadata.ownerReferences?.some(owner => owner.uid === metadata.uid);
  return html`<${Card} title=${t.cronJob.schedule} wide><${Facts} facts=${[
      [t.cronJob.schedule, html`<code>${spec.schedule}</code> ${spec.suspend && html`<${Badge} tone="busy">${t.cronJob.suspended}<//>`}`],
      [t.cronJob.timeZone, spec.timeZone ?? t.cronJob.defaultTimeZone],
      [t.cronJob.concurrency, spec.concurrencyPolicy],
      [t.cronJob.images, spec.jobTemplate.spec.template.spec.containers.map(each => each.image).join(', ')],
      [t.cronJob.lastSchedule, when(status.lastScheduleTime)],
      [t.cronJob.lastSuccess, when(status.lastSuccessfulTime)],
    ]} /><//>
    <${Related} kindId="jobs.batch" title=${t.cronJob.jobs} empty=${t.cronJob.noJobs} filter=${isOwned} namespace=${metadata.namespace} at=${at} whole />`;
}
