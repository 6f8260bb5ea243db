package io.davit.backup.restore;

import io.davit.crds.backup.Hook;
import io.davit.locations.FailureCause;
import io.davit.locations.command.ExecPods;
import io.davit.locations.command.PodContainer;
import io.davit.operator.client.LabelSelectors;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the pods that a restore hook has yet to run in, while they are being created and started. */
final class HookPodSelector {

    /** The status lists each pod, and must fit into an object. */
    private static final int MAX_PODS = 500;

    /** What a hook does next. */
    sealed interface Step {

        record Run(PodContainer container) implements Step {}

        record Wait(String reason) implements Step {}

        record Fail(String reason) implements Step {}

        record Done() implements Step {}
    }

    private final KubernetesClient client;
    private final Hook hook;
    private final String namespace;
    private final boolean waitForReady;

    /** @param waitForReady whether a pod must be ready, and not only running */
    HookPodSelector(KubernetesClient client, Hook hook, String namespace, boolean waitForReady) {
        this.client = client;
        this.hook = hook;
        this.namespace = namespace;
        this.waitForReady = waitForReady;
    }

    /** @param finished the names of the pods that the hook has run in */
    Step nextStep(Set<String> finished) {
        try {
            return nextStep(listCandidatePods(), finished);
        } catch (KubernetesClientException e) {
            FailureCause cause = FailureCause.of(e);
            return cause.retryable() ? new Step.Wait(cause.message()) : new Step.Fail(cause.message());
        }
    }

    private List<Pod> listCandidatePods() {
        return client.pods().inNamespace(namespace).withLabelSelector(hook.podSelector()).list().getItems().stream()
                .filter(pod -> !ExecPods.isHelperPod(pod)
                        && pod.getMetadata().getDeletionTimestamp() == null
                        && !"Succeeded".equals(pod.getStatus().getPhase())
                        && !"Failed".equals(pod.getStatus().getPhase()))
                .sorted(Comparator.comparing(HookPodSelector::name))
                .toList();
    }

    private Step nextStep(List<Pod> pods, Set<String> finished) {
        List<Pod> remaining =
                pods.stream().filter(pod -> !finished.contains(name(pod))).toList();
        if (finished.size() + remaining.size() > MAX_PODS) {
            return new Step.Fail("it selects more than %d pods".formatted(MAX_PODS));
        }
        for (Pod pod : remaining) {
            PodContainer container = ExecPods.resolveContainer(pod, hook.container());
            if (!ExecPods.hasContainer(pod, container.container())) {
                return new Step.Fail(
                        "pod %s/%s has no container %s".formatted(namespace, name(pod), container.container()));
            }
            if (canRun(pod, container.container())) {
                return new Step.Run(container);
            }
        }
        if (!remaining.isEmpty()) {
            return new Step.Wait("pod %s/%s is not %s"
                    .formatted(namespace, name(remaining.getFirst()), waitForReady ? "ready" : "running"));
        }
        if (finished.isEmpty()) {
            return new Step.Wait("no pod in namespace %s has the labels %s"
                    .formatted(namespace, LabelSelectors.format(hook.podSelector())));
        }
        Optional<OwnerReference> growing = pods.stream()
                .flatMap(pod -> pod.getMetadata().getOwnerReferences().stream())
                .distinct()
                .filter(owner -> expectsMorePods(owner, pods))
                .findFirst();
        return growing.isEmpty()
                ? new Step.Done()
                : new Step.Wait("%s %s/%s has not created all its pods"
                        .formatted(
                                growing.get().getKind(),
                                namespace,
                                growing.get().getName()));
    }

    private boolean canRun(Pod pod, String container) {
        Stream<ContainerStatus> statuses = Stream.concat(
                pod.getStatus().getContainerStatuses().stream(), pod.getStatus().getInitContainerStatuses().stream());
        return (!waitForReady || Readiness.isPodReady(pod))
                && statuses.anyMatch(status -> status.getName().equals(container)
                        && status.getState() != null
                        && status.getState().getRunning() != null);
    }

    /** Returns whether a controller will create more pods that the hook selects. A StatefulSet creates one at a time. */
    private boolean expectsMorePods(OwnerReference owner, List<Pod> pods) {
        long existing = pods.stream()
                .filter(pod -> pod.hasOwnerReferenceFor(owner.getUid()))
                .count();
        if (!owner.getApiVersion().equals("apps/v1")) {
            return false;
        }
        if (owner.getKind().equals("StatefulSet")) {
            StatefulSet set = client.apps()
                    .statefulSets()
                    .inNamespace(namespace)
                    .withName(owner.getName())
                    .get();
            return set != null
                    && existing < set.getSpec().getReplicas()
                    && selects(set.getSpec().getTemplate());
        }
        if (owner.getKind().equals("ReplicaSet")) {
            ReplicaSet set = client.apps()
                    .replicaSets()
                    .inNamespace(namespace)
                    .withName(owner.getName())
                    .get();
            return set != null
                    && existing < set.getSpec().getReplicas()
                    && selects(set.getSpec().getTemplate());
        }
        return false;
    }

    private boolean selects(PodTemplateSpec template) {
        return LabelSelectors.matches(hook.podSelector(), template.getMetadata().getLabels());
    }

    private static String name(Pod pod) {
        return pod.getMetadata().getName();
    }
}
