package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.backup.content.ObjectPath;
import java.util.Optional;

/**
 * Identifies objects that only reflect the configuration of a kubelet or the API server. Each cluster creates its own.
 */
final class ClusterOwnedObjects {

    private ClusterOwnedObjects() {}

    /** Returns the reason to skip the object, if any. */
    static Optional<String> skipReason(ObjectPath path, JsonNode backedUp) {
        if (path.resource().equals("pods") && isMirrorPod(backedUp)) {
            return Optional.of("it is a mirror pod, which the kubelet creates from a static manifest");
        }
        return isDefaultServiceCidr(path) || path.toString().equals("services/default/kubernetes")
                ? Optional.of("the API server creates it from its own settings")
                : Optional.empty();
    }

    static boolean isMirrorPod(JsonNode pod) {
        return pod.path("metadata").path("annotations").has("kubernetes.io/config.mirror");
    }

    static boolean isDefaultServiceCidr(ObjectPath path) {
        return path.toString().equals("servicecidrs.networking.k8s.io/kubernetes");
    }
}
