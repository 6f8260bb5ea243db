package io.davit.kubelet;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;

/**
 * The Lease that serves as a node's heartbeat.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/architecture/nodes/#node-heartbeats">Node heartbeats</a>
 */
public final class NodeLease {
    private static final String FIELD_MANAGER_QUERY = "?fieldManager=kubelet";
    private static final String LEASE_NAMESPACE = "kube-node-lease";

    private NodeLease() {}

    /** Creates or renews the Lease, with a duration of four intervals. */
    public static void renew(ClusterClient api, String node, Duration interval, Instant now) {
        Kind<Lease> kind = Kind.of(Lease.class);
        Lease lease = new LeaseBuilder()
                .withNewMetadata()
                .withNamespace(LEASE_NAMESPACE)
                .withName(node)
                .endMetadata()
                .withNewSpec()
                .withHolderIdentity(node)
                .withLeaseDurationSeconds((int) interval.multipliedBy(4).toSeconds())
                .withRenewTime(now.truncatedTo(ChronoUnit.MICROS).atZone(ZoneOffset.UTC))
                .endSpec()
                .build();
        try {
            ObjectNode renewal = JsonNodeFactory.instance.objectNode();
            renewal.set("spec", api.toTree(lease.getSpec()));
            api.send(
                    "PATCH",
                    kind.path(LEASE_NAMESPACE, node) + FIELD_MANAGER_QUERY,
                    "application/merge-patch+json",
                    renewal);
        } catch (KubernetesClientException e) {
            if (e.getCode() != 404) {
                throw e;
            }
            api.send("POST", kind.path(LEASE_NAMESPACE) + FIELD_MANAGER_QUERY, "application/json", lease);
        }
    }
}
