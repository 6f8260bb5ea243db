package io.davit.operator.runtime.reconcile.dependent;

import io.davit.operator.Resources;
import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the PVCs, ConfigMaps, Secrets and service accounts that the pods of a live object need. */
public final class ObjectUsage {
    private ObjectUsage() {}

    /** Returns the objects that the pod or the pod template names. A finished pod or Job needs none. */
    public static Set<ObjectId> usedBy(HasMetadata consumer) {
        Set<ObjectId> used = new HashSet<>();
        BiConsumer<Class<?>, @Nullable String> add = (type, name) -> {
            if (name != null) {
                used.add(new ObjectId(type, new Key(consumer.getMetadata().getNamespace(), name)));
            }
        };
        if (!hasCompleted(consumer) && podSpecOf(consumer) instanceof PodSpec spec) {
            add.accept(ServiceAccount.class, spec.getServiceAccountName());
            spec.getImagePullSecrets().forEach(secret -> add.accept(Secret.class, secret.getName()));
            spec.getVolumes().forEach(volume -> addVolume(volume, add));
            Stream.concat(spec.getInitContainers().stream(), spec.getContainers().stream())
                    .forEach(container -> addEnvironment(container, add));
        }
        if (consumer instanceof StatefulSet set) {
            int pods = Math.max(
                    count(set.getSpec().getReplicas()),
                    set.getStatus() == null ? 0 : count(set.getStatus().getReplicas()));
            IntStream.range(0, pods)
                    .forEach(ordinal -> claimNames(set, Resources.name(set) + "-" + ordinal)
                            .forEach(name -> add.accept(PersistentVolumeClaim.class, name)));
        }
        return used;
    }

    /** Returns the names of the PVCs that a StatefulSet creates for one of its pods. */
    public static List<String> claimNames(StatefulSet set, String pod) {
        return set.getSpec().getVolumeClaimTemplates().stream()
                .map(template -> Resources.name(template) + "-" + pod)
                .toList();
    }

    /** Returns whether a workload may have pods of an earlier template, whose needs are unknown. */
    public static boolean hasOutdatedPods(HasMetadata workload) {
        return switch (workload) {
            case Deployment it
            when it.getStatus() != null ->
                isBehind(
                        it,
                        it.getStatus().getObservedGeneration(),
                        it.getStatus().getUpdatedReplicas(),
                        it.getStatus().getReplicas());
            case StatefulSet it
            when it.getStatus() != null ->
                isBehind(
                        it,
                        it.getStatus().getObservedGeneration(),
                        it.getStatus().getUpdatedReplicas(),
                        it.getStatus().getReplicas());
            case DaemonSet it
            when it.getStatus() != null ->
                isBehind(
                        it,
                        it.getStatus().getObservedGeneration(),
                        it.getStatus().getUpdatedNumberScheduled(),
                        it.getStatus().getCurrentNumberScheduled());
            default -> false;
        };
    }

    private static boolean isBehind(
            HasMetadata workload, @Nullable Long observed, @Nullable Integer updated, @Nullable Integer pods) {
        return count(pods) > 0
                && (!Objects.equals(observed, workload.getMetadata().getGeneration()) || count(updated) < count(pods));
    }

    private static boolean hasCompleted(HasMetadata object) {
        return switch (object) {
            case Pod pod ->
                pod.getStatus() != null
                        && "Succeeded".equals(pod.getStatus().getPhase())
                        && !"Always".equals(pod.getSpec().getRestartPolicy());
            case Job job -> job.getStatus() != null && job.getStatus().getCompletionTime() != null;
            default -> false;
        };
    }

    static @Nullable PodSpec podSpecOf(HasMetadata object) {
        Optional<PodTemplateSpec> template = switch (object) {
            case Pod it -> Optional.of(new PodTemplateSpec(null, it.getSpec()));
            case Job it -> Optional.ofNullable(it.getSpec()).map(spec -> spec.getTemplate());
            case Deployment it -> Optional.ofNullable(it.getSpec()).map(spec -> spec.getTemplate());
            case StatefulSet it -> Optional.ofNullable(it.getSpec()).map(spec -> spec.getTemplate());
            case DaemonSet it -> Optional.ofNullable(it.getSpec()).map(spec -> spec.getTemplate());
            case ReplicaSet it -> Optional.ofNullable(it.getSpec()).map(spec -> spec.getTemplate());
            case CronJob it ->
                Optional.ofNullable(it.getSpec())
                        .map(spec -> spec.getJobTemplate())
                        .map(job -> job.getSpec())
                        .map(spec -> spec.getTemplate());
            default -> Optional.empty();
        };
        return template.map(PodTemplateSpec::getSpec).orElse(null);
    }

    private static void addVolume(Volume volume, BiConsumer<Class<?>, @Nullable String> add) {
        Optional.ofNullable(volume.getPersistentVolumeClaim())
                .ifPresent(it -> add.accept(PersistentVolumeClaim.class, it.getClaimName()));
        Optional.ofNullable(volume.getConfigMap()).ifPresent(it -> add.accept(ConfigMap.class, it.getName()));
        Optional.ofNullable(volume.getSecret()).ifPresent(it -> add.accept(Secret.class, it.getSecretName()));
        Stream.ofNullable(volume.getProjected())
                .flatMap(it -> it.getSources().stream())
                .forEach(source -> {
                    Optional.ofNullable(source.getConfigMap())
                            .ifPresent(it -> add.accept(ConfigMap.class, it.getName()));
                    Optional.ofNullable(source.getSecret()).ifPresent(it -> add.accept(Secret.class, it.getName()));
                });
    }

    private static void addEnvironment(Container container, BiConsumer<Class<?>, @Nullable String> add) {
        container.getEnvFrom().forEach(source -> {
            Optional.ofNullable(source.getConfigMapRef()).ifPresent(it -> add.accept(ConfigMap.class, it.getName()));
            Optional.ofNullable(source.getSecretRef()).ifPresent(it -> add.accept(Secret.class, it.getName()));
        });
        container.getEnv().stream()
                .flatMap(variable -> Stream.ofNullable(variable.getValueFrom()))
                .forEach(source -> {
                    Optional.ofNullable(source.getConfigMapKeyRef())
                            .ifPresent(it -> add.accept(ConfigMap.class, it.getName()));
                    Optional.ofNullable(source.getSecretKeyRef())
                            .ifPresent(it -> add.accept(Secret.class, it.getName()));
                });
    }

    private static int count(@Nullable Integer number) {
        return number == null ? 0 : number;
    }
}
