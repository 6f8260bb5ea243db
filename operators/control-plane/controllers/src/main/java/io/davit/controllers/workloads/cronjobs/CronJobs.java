package io.davit.controllers.workloads.cronjobs;

import io.davit.controllers.workloads.Dependents;
import io.davit.controllers.workloads.Owners;
import io.davit.controllers.workloads.Writer;
import io.davit.operator.runtime.controller.Cluster;
import io.davit.operator.runtime.controller.Controller;
import io.davit.operator.runtime.watch.Key;
import io.davit.operator.runtime.watch.Watched;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;

/**
 * Creates Jobs on a CronJob's schedule, and deletes those beyond its history limits.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/">CronJob</a>
 */
public final class CronJobs implements Controller {

    static final String NAME = "cronjob-controller";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Reconcile start(Cluster cluster) {
        Watched<CronJob> crons = cluster.watch(CronJob.class, Key::of);
        Watched<Job> jobs = Dependents.byController(cluster, Job.class);
        cluster.watch(
                Job.class,
                job -> Owners.controllerOf(job)
                        .filter(owner -> owner.getKind().equals("CronJob"))
                        .map(owner -> new Key(job.getMetadata().getNamespace(), owner.getName()))
                        .orElse(null));
        ScheduleChanges changes = new ScheduleChanges();
        crons.onChange(change -> {
            if (change.after() == null) {
                changes.forget(change.object());
            }
        });
        return Writer.retrying(key -> crons.get(key)
                .map(cron -> new CronStep(
                                cluster,
                                cron,
                                Dependents.controlled(jobs, cron.getMetadata().getUid()),
                                changes.lastChange(cron, cluster.now()))
                        .take())
                .orElse(Next.change()));
    }
}
