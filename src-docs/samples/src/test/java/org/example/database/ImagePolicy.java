package org.example.database;

import io.davit.operator.Check;
import io.davit.operator.Stalled;
import io.davit.operator.Webhook;
import io.fabric8.kubernetes.api.model.Pod;

@Webhook(name = "image-policy")
class ImagePolicy {
    @Check void tagged(Pod pod) {
        for (var container : pod.getSpec().getContainers())
            if (!container.getImage().contains(":"))
                throw new Stalled("NoTag", "the image of container '%s' has no tag".formatted(container.getName()));
    }
}
