package io.davit.controllers.workloads.jobs;

import io.davit.controllers.workloads.ControlledObjects;
import io.davit.controllers.workloads.ControllerClient;
import io.davit.controllers.workloads.ControllerRefs;
import io.davit.controllers.workloads.PodControl;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.Optional;

/**
 * Runs the pods of Jobs and tracks their completions and failures.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/controllers/job/">Jobs</a>
 */
public final class JobController implements Controller {

    static final String NAME = "job-controller";
    /** Stands for the Job of pods that have no controller. It is not a valid name. */
    private static final String ORPHAN_JOB_NAME = "-";

    private static final String TRACKED_POD_INDEX = "held for a job";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<Job> jobs = cluster.watch(Job.class);
        ControlledObjects<Job, Pod> pods = new ControlledObjects<>(
                cluster, Job.class, Pod.class, job -> job.getSpec().getSelector());
        Cache<Pod> trackedPods = cluster.indexed(
                Pod.class,
                TRACKED_POD_INDEX,
                pod -> trackingKey(pod).map(Key::toString).stream().toList());
        cluster.watch(Pod.class, pod -> trackingKey(pod).orElse(null));
        TrackingFinalizers finalizers = new TrackingFinalizers(cluster, trackedPods);
        PodControl<Job> podControl = new PodControl<>(cluster, NAME, pods);
        return ControllerClient.requeueOnConflict(key -> {
            Optional<Job> job = jobs.get(key);
            trackedPods.find(TRACKED_POD_INDEX, key.toString()).stream()
                    .filter(pod -> job.filter(owner -> ControllerRefs.controls(owner, pod))
                            .isEmpty())
                    .forEach(finalizers::removeFinalizer);
            return job.filter(JobController::isManaged)
                    .map(managed -> new JobSync(cluster, managed, pods, podControl, finalizers).sync())
                    .orElse(Result.done());
        });
    }

    /** The key under which the tracking finalizer of a pod is removed; empty if it has none, or if its controller is not a Job. */
    private static Optional<Key> trackingKey(Pod pod) {
        if (!JobPods.hasTrackingFinalizer(pod)) {
            return Optional.empty();
        }
        String namespace = pod.getMetadata().getNamespace();
        Optional<OwnerReference> controller = ControllerRefs.controllerOf(pod);
        return controller.isEmpty()
                ? Optional.of(new Key(namespace, ORPHAN_JOB_NAME))
                : controller
                        .filter(owner -> owner.getKind().equals("Job")
                                && owner.getApiVersion().equals("batch/v1"))
                        .map(owner -> new Key(namespace, owner.getName()));
    }

    private static boolean isManaged(Job job) {
        String manager = job.getSpec().getManagedBy();
        return manager == null || manager.equals("kubernetes.io/job-controller");
    }
}
