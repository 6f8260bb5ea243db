package io.davit.backup.restore;

import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.locations.location.ClusterIdentity;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.index.Entry;
import io.davit.repository.run.RunReader;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.stream.Stream;

/** Tells the cluster's own runs from those of other clusters. */
final class RunOrigin {

    private RunOrigin() {}

    /**
     * Returns whether the run is known to come from this cluster. If it records no cluster, a namespace with an unchanged UID is
     * proof.
     */
    static boolean isThisCluster(RunReader run, ClusterClient api) {
        try (Stream<Entry> entries = run.entries()) {
            return run.run()
                    .cluster()
                    .map(id -> api.get(Namespace.class, null, "kube-system")
                            .filter(system -> system.getMetadata().getUid().equals(ClusterIdentity.kubeSystemUid(id)))
                            .isPresent())
                    .orElseGet(() -> entries.anyMatch(entry -> isSameLiveNamespace(run, entry, api)));
        } catch (KubernetesClientException e) {
            if (e.getCode() == 403) {
                return false;
            }
            throw e;
        }
    }

    private static boolean isSameLiveNamespace(RunReader run, Entry entry, ClusterClient api) {
        return ObjectPath.parse(entry.path())
                .filter(path -> path.resource().equals("namespaces"))
                .flatMap(path -> api.get(Namespace.class, null, path.name()))
                .filter(existing -> ClusterObjectClient.uid(ObjectJson.read(entry.path(), run.read(entry)))
                        .equals(existing.getMetadata().getUid()))
                .isPresent();
    }
}
