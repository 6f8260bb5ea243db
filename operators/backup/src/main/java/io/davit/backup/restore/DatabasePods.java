package io.davit.backup.restore;

import io.davit.locations.BackupException;
import io.davit.locations.command.ExecPods;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.client.LabelSelectors;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** Waits for a database to start, and says what it is waiting for. */
public final class DatabasePods {

    private static final Duration READY_TIMEOUT = Duration.ofMinutes(5);

    /** How long a controller may take to create the pod of a database that may also be outside the cluster. */
    private static final Duration CREATION_TIMEOUT = Duration.ofSeconds(10);

    private DatabasePods() {}

    /**
     * Returns the first ready pod in name order. If the command runs in a pod of its own, there may be none.
     *
     * @param steps receives each new cause of the wait
     * @throws BackupException if no pod that the command selects becomes ready
     */
    public static Optional<Pod> awaitReady(
            ClusterClient api, Database database, String namespace, Consumer<String> steps) {
        return awaitReady(api, database, namespace, READY_TIMEOUT, steps);
    }

    static Optional<Pod> awaitReady(
            ClusterClient api, Database database, String namespace, Duration timeout, Consumer<String> steps) {
        LabelSelector selector = database.command().podSelector();
        long start = System.nanoTime();
        String reported = "";
        while (true) {
            List<Pod> pods = list(api, database, namespace);
            Optional<Pod> ready = pods.stream().filter(Readiness::isPodReady).findFirst();
            Duration waited = Duration.ofNanos(System.nanoTime() - start);
            boolean expired = waited.compareTo(selector == null && pods.isEmpty() ? CREATION_TIMEOUT : timeout) > 0;
            boolean external = pods.isEmpty() && database.objects().isEmpty();
            if (ready.isPresent() || (selector == null && (expired || external))) {
                return ready;
            }
            String cause = pods.isEmpty()
                    ? explainMissingPod(api, database, namespace)
                    : WorkloadReadiness.describe(pods.getFirst());
            if (expired) {
                throw new BackupException(
                        "NoReadyPod",
                        "cannot run the command: no pod in namespace %s with the labels %s is ready: %s"
                                .formatted(namespace, LabelSelectors.format(Objects.requireNonNull(selector)), cause));
            }
            if (!cause.equals(reported)) {
                reported = cause;
                steps.accept("waiting for the database of %s: %s".formatted(database.dump(), cause));
            }
            ExecPods.sleepPollInterval();
        }
    }

    private static String explainMissingPod(ClusterClient api, Database database, String namespace) {
        try {
            return Databases.liveWorkloads(api, namespace)
                    .map(api::toTree)
                    .filter(database::isRunBy)
                    .findFirst()
                    .map(workload -> WorkloadReadiness.findCreationFailure(api, workload)
                            .map("its pod cannot be created: "::concat)
                            .orElse("it has no pod yet"))
                    .orElse("it has no pod, Deployment or StatefulSet yet");
        } catch (KubernetesClientException e) {
            // A CLI user may lack the permission to list workloads.
            return "it has no pod yet";
        }
    }

    static List<Pod> list(ClusterClient api, Database database, String namespace) {
        LabelSelector selector = database.command().podSelector();
        return api.list(Pod.class, namespace)
                .filter(pod -> !pod.isMarkedForDeletion() && !ExecPods.isHelperPod(pod))
                .filter(pod -> selector == null
                        ? database.isRunBy(api.toTree(pod))
                        : LabelSelectors.matches(selector, pod.getMetadata().getLabels()))
                .sorted(Comparator.comparing(pod -> pod.getMetadata().getName()))
                .toList();
    }
}
