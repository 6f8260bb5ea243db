package io.davit.operator.runtime.api;

import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Validates and encodes a name for a request path, so that it addresses only that object.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#path-segment-names">Path
 *     segment names</a>
 */
public final class PathSegment {

    private PathSegment() {}

    /**
     * Returns whether an object can have this name. Invalid names cannot be escaped, because the API server decodes a
     * path before splitting it.
     */
    public static boolean isValid(@Nullable String name) {
        return name != null && !name.isEmpty() && !name.equals(".") && !name.equals("..") && name.indexOf('/') < 0;
    }

    /**
     * Returns the name, percent-encoded.
     *
     * @throws KubernetesClientException with code 400 if no object can have this name
     */
    public static String encode(String name) {
        if (!isValid(name)) {
            String message =
                    "'%s' is not a valid name: it may not be empty, '.' or '..', or contain '/'".formatted(name);
            throw new KubernetesClientException(
                    message,
                    400,
                    new StatusBuilder()
                            .withCode(400)
                            .withReason("InvalidName")
                            .withMessage(message)
                            .build());
        }
        return URLEncoder.encode(name, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("%3A", ":");
    }
}
