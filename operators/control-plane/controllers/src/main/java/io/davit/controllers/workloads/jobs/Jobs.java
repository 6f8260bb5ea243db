package io.davit.controllers.workloads.jobs;

import io.davit.controllers.workloads.Dependents;
import io.davit.controllers.workloads.Owners;
import io.davit.controllers.workloads.PodMaker;
import io.davit.controllers.workloads.Writer;
import io.davit.operator.runtime.controller.Cluster;
import io.davit.operator.runtime.controller.Controller;
import io.davit.operator.runtime.watch.Key;
import io.davit.operator.runtime.watch.Watched;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.List;
import java.util.Optional;

/**
 * Runs the pods of Jobs, and counts how they end.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/controllers/job/">Jobs</a>
 */
public final class Jobs implements Controller {

    static final String NAME = "job-controller";
    private static final String HELD = "held for a job";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Reconcile start(Cluster cluster) {
        Watched<Job> jobs = cluster.watch(Job.class, Key::of);
        Dependents<Job, Pod> pods = new Dependents<>(
                cluster, Job.class, Pod.class, job -> job.getSpec().getSelector());
        Watched<Pod> held = cluster.indexed(Pod.class, HELD, Jobs::holder);
        Release release = new Release(cluster, held);
        PodMaker<Job> maker = new PodMaker<>(cluster, NAME, pods);
        return Writer.retrying(key -> {
            Optional<Job> job = jobs.get(key);
            if (job.isEmpty()) {
                held.find(HELD, key.toString()).forEach(release::letGo);
                return Next.change();
            }
            return isOwn(job.get()) ? new JobStep(cluster, job.get(), pods, maker, release).take() : Next.change();
        });
    }

    /** The key of the Job that a pod waits for to be counted. */
    private static List<String> holder(Pod pod) {
        return JobPods.isTracked(pod)
                ? Owners.controllerOf(pod)
                        .map(owner -> new Key(pod.getMetadata().getNamespace(), owner.getName()).toString())
                        .stream()
                        .toList()
                : List.of();
    }

    private static boolean isOwn(Job job) {
        String manager = job.getSpec().getManagedBy();
        return manager == null || manager.equals("kubernetes.io/job-controller");
    }
}
