package io.davit.cri.pods;

import io.davit.cri.api.CriClient;
import io.davit.cri.api.CriException;
import io.davit.cri.api.CriProto.AuthConfig;
import io.davit.cri.linux.NodeException;
import io.davit.kubelet.ContainerRuntime.StartFailed;
import io.davit.kubelet.ContainerRuntime.StartPending;
import io.davit.kubelet.ContainerRuntime.StartResult;
import io.davit.model.image.DockerKeyring;
import io.davit.model.image.ImageReference;
import io.davit.model.internal.ExponentialBackoff;
import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Pulls the images of one pod in the background. Failed pulls are retried with exponential backoff, from 10 seconds to
 * five minutes.
 */
final class ImagePuller {

    private static final ExponentialBackoff BACKOFF =
            ExponentialBackoff.doubling(Duration.ofSeconds(10), Duration.ofMinutes(5));

    private sealed interface PullState {}

    private record Pulling(Thread thread) implements PullState {}

    private record Pulled() implements PullState {}

    private record PullFailed(String message, Duration delay, Instant failedAt) implements PullState {}

    private final NodeContext nodeContext;
    private final ImageGarbageCollector pulledImages;
    private final Map<String, PullState> pullStatesByImage = new HashMap<>();

    ImagePuller(NodeContext nodeContext, ImageGarbageCollector pulledImages) {
        this.nodeContext = nodeContext;
        this.pulledImages = pulledImages;
    }

    /**
     * Calls {@code onImagePresent} once the image is present; until then, returns why the container is waiting.
     * {@code events} receives a reason and a message.
     */
    StartResult ensureImage(
            Pod pod,
            Container container,
            Instant now,
            Consumer<Map.Entry<String, String>> events,
            Function<CriClient.Image, StartResult> onImagePresent) {
        String name = container.getImage();
        String policy = Objects.requireNonNullElse(container.getImagePullPolicy(), "IfNotPresent");
        boolean justPulled = consumeCompletedPull(name);
        Optional<CriClient.Image> existing = policy.equals("Always") && !justPulled
                ? Optional.empty()
                : nodeContext.cri().imageStatus(name);
        if (existing.isPresent()) {
            if (!justPulled) {
                events.accept(Map.entry(
                        "Pulled",
                        "Container image \"%s\" already present on machine and can be accessed by the pod"
                                .formatted(name)));
            }
            return onImagePresent.apply(existing.get());
        }
        return policy.equals("Never")
                ? new StartFailed(
                        "ErrImageNeverPull",
                        "Container image \"%s\" is not present with pull policy of Never".formatted(name))
                : startPullUnlessBackingOff(pod, name, now);
    }

    private synchronized boolean consumeCompletedPull(String name) {
        return pullStatesByImage.remove(name, new Pulled());
    }

    private synchronized StartResult startPullUnlessBackingOff(Pod pod, String name, Instant now) {
        PullState last = pullStatesByImage.get(name);
        if (last instanceof PullFailed failed && now.isBefore(failed.failedAt().plus(failed.delay()))) {
            return new StartFailed(
                    failed.message().contains("failed to parse image reference") ? "InvalidImageName" : "ErrImagePull",
                    failed.message());
        }
        if (last == null || last instanceof PullFailed) {
            Duration delay = last instanceof PullFailed failed ? BACKOFF.next(failed.delay()) : BACKOFF.initial();
            pullStatesByImage.put(
                    name, new Pulling(Thread.ofVirtual().name("pull").start(() -> runPull(pod, name, delay))));
        }
        return new StartPending(now.plus(BACKOFF.initial()));
    }

    private void runPull(Pod pod, String name, Duration delay) {
        PodEvents events = nodeContext.podEvents(pod);
        Instant start = nodeContext.cluster().now();
        events.normal("Pulling", "Pulling image \"%s\"".formatted(name));
        PullState result = new Pulled();
        try {
            Optional<String> before = nodeContext.cri().imageStatus(name).map(CriClient.Image::id);
            pullWithCredentials(name, resolveCredentials(pod, name));
            CriClient.Image image = nodeContext
                    .cri()
                    .imageStatus(name)
                    .orElseThrow(() -> new NodeException("the runtime does not list the image that it has pulled"));
            if (!before.equals(Optional.of(image.id()))) {
                pulledImages.markPulled(image.id());
            }
            String time = Duration.between(start, nodeContext.cluster().now()).toMillis() / 1000.0 + "s";
            events.normal(
                    "Pulled",
                    "Successfully pulled image \"%s\" in %s (%s including waiting). Image size: %d bytes."
                            .formatted(name, time, time, image.sizeBytes()));
        } catch (RuntimeException e) {
            events.warning("Failed", "Failed to pull image \"%s\": %s".formatted(name, e.getMessage()));
            result = new PullFailed(
                    String.valueOf(e.getMessage()), delay, nodeContext.cluster().now());
        }
        synchronized (this) {
            pullStatesByImage.put(name, result);
        }
        nodeContext.cluster().enqueue(Key.of(pod));
    }

    private List<AuthConfig> resolveCredentials(Pod pod, String image) {
        DockerKeyring keyring = new DockerKeyring();
        for (Secret secret : fetchPullSecrets(pod)) {
            if (!keyring.add(key -> secret.getData().getOrDefault(key, ""))) {
                throw new NodeException(
                        "the pull secret " + secret.getMetadata().getName() + " is not a valid Docker configuration");
            }
        }
        return keyring.lookup(ImageReference.of(image)).stream()
                .map(each -> AuthConfig.newBuilder()
                        .setUsername(each.username())
                        .setPassword(each.password())
                        .setIdentityToken(each.identityToken())
                        .build())
                .toList();
    }

    private List<Secret> fetchPullSecrets(Pod pod) {
        List<Secret> secrets = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        for (LocalObjectReference reference : pod.getSpec().getImagePullSecrets()) {
            String name = reference.getName();
            if (name != null && !name.isEmpty()) {
                nodeContext
                        .cluster()
                        .api()
                        .get(Secret.class, pod.getMetadata().getNamespace(), name)
                        .ifPresentOrElse(secrets::add, () -> missing.add(name));
            }
        }
        if (!missing.isEmpty()) {
            nodeContext
                    .podEvents(pod)
                    .warning(
                            "FailedToRetrieveImagePullSecret",
                            "Unable to retrieve some image pull secrets (%s); attempting to pull the image may not succeed."
                                    .formatted(String.join(", ", missing)));
        }
        return secrets;
    }

    /** Tries each of the credentials in turn. The pull is anonymous only if there are none. */
    private void pullWithCredentials(String name, List<AuthConfig> credentials) {
        if (credentials.isEmpty()) {
            nodeContext.cri().pullImage(name, null);
            return;
        }
        Set<String> errors = new LinkedHashSet<>();
        for (AuthConfig each : credentials) {
            try {
                nodeContext.cri().pullImage(name, each);
                return;
            } catch (CriException e) {
                errors.add(String.valueOf(e.getMessage()));
            }
        }
        throw new NodeException(String.join(", ", errors));
    }

    synchronized void cancelPulls() {
        pullStatesByImage.values().stream()
                .filter(Pulling.class::isInstance)
                .forEach(each -> ((Pulling) each).thread().interrupt());
    }
}
