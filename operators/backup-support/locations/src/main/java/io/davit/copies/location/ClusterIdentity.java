package io.davit.copies.location;

import io.davit.operator.Waiting;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.Namespace;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a cluster by the UID of its namespace {@code kube-system}, which cannot be deleted.
 *
 * @see <a href="https://opentelemetry.io/docs/specs/semconv/resource/k8s/#cluster">k8s.cluster.uid</a>
 */
public final class ClusterIdentity {

    private static final Kind<Namespace> NAMESPACES = Kind.of(Namespace.class);

    private final ApiClient api;
    private volatile @Nullable String uid;

    public ClusterIdentity(ApiClient api) {
        this.api = api;
    }

    /** Only the first call makes a request. */
    public String uid() {
        String known = uid;
        if (known == null) {
            known = api.get(NAMESPACES, null, "kube-system")
                    .orElseThrow(() -> new Waiting(
                            "Missing", "the namespace kube-system, which identifies the cluster, does not exist"))
                    .getMetadata()
                    .getUid();
            uid = known;
        }
        return known;
    }
}
