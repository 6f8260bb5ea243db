package io.davit.operator.runtime.informer;

import io.davit.operator.runtime.api.Kind;
import java.net.HttpURLConnection;
import org.jspecify.annotations.Nullable;

/**
 * A watch that keeps failing, so that its cache may be stale or incomplete.
 *
 * @param namespace empty if the watch is for the whole cluster
 * @param code the status code of the last response, or 0
 */
public record WatchFailure(Kind<?> kind, String namespace, int code, String reason) {

    /** @param other null for any namespace */
    public boolean affects(@Nullable String other) {
        return other == null || namespace.isEmpty() || namespace.equals(other);
    }

    public boolean isForbidden() {
        return code == HttpURLConnection.HTTP_FORBIDDEN;
    }

    /** A kind that the cluster does not serve has no objects. */
    boolean hidesObjects() {
        return code != HttpURLConnection.HTTP_NOT_FOUND;
    }
}
