package io.davit.bench.operator.webhooks;

import io.davit.operator.Check;
import io.davit.operator.Stalled;
import io.davit.operator.Webhook;
import io.fabric8.kubernetes.api.model.Pod;

/** A typical validating webhook. */
@Webhook(name = "tagged-images")
final class TaggedImages {

    @Check
    void tagged(Pod pod) {
        pod.getSpec().getContainers().stream()
                .filter(container -> !container.getImage().contains(":"))
                .findFirst()
                .ifPresent(container -> {
                    throw new Stalled("NoTag", "the image of container '%s' has no tag".formatted(container.getName()));
                });
    }
}
