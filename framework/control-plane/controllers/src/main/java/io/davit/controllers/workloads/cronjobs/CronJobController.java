package io.davit.controllers.workloads.cronjobs;

import io.davit.controllers.workloads.ControlledObjects;
import io.davit.controllers.workloads.ControllerClient;
import io.davit.controllers.workloads.ControllerRefs;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;

/**
 * Creates Jobs on a CronJob's schedule, and deletes those beyond its history limits.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/">CronJob</a>
 */
public final class CronJobController implements Controller {

    static final String NAME = "cronjob-controller";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<CronJob> crons = cluster.watch(CronJob.class);
        Cache<Job> jobs = ControlledObjects.cacheByController(cluster, Job.class);
        cluster.watch(
                Job.class,
                job -> ControllerRefs.controllerOf(job)
                        .filter(owner -> owner.getKind().equals("CronJob"))
                        .map(owner -> new Key(job.getMetadata().getNamespace(), owner.getName()))
                        .orElse(null));
        ScheduleChangeTracker changes = new ScheduleChangeTracker();
        crons.onChange(change -> {
            if (change.after() == null) {
                changes.forget(change.object());
            }
        });
        return ControllerClient.requeueOnConflict(key -> crons.get(key)
                .map(cron -> new CronJobSync(
                                cluster,
                                cron,
                                ControlledObjects.controlledBy(
                                        jobs, cron.getMetadata().getUid()),
                                changes.lastChangeTime(cron, cluster.now()))
                        .sync())
                .orElse(Result.done()));
    }
}
