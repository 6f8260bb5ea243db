package io.davit.operator.runtime.reconcile.placement;

import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.ClientVariant;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.UncachedMetadataReader;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.NamespacedKubernetesClient;
import java.net.HttpURLConnection;
import java.util.Objects;
import java.util.Optional;

/**
 * Lets the application read in the target of a resource. A tenant can edit the recorded placement, so that only selects among
 * the configured targets. The namespace follows from the target's settings and the resource's own namespace, and
 * the resource must have acquired it.
 */
public record TargetReads(Placements placements) {

    /**
     * Returns empty if this operator's cluster does not have the resource.
     *
     * @param method a {@code @TargetCluster} method
     */
    public Optional<KubernetesClient> findClient(HasMetadata resource, Step method) {
        return fetch(resource).map(current -> {
            try {
                return clientFor(current, method);
            } catch (Waiting e) {
                throw failure(resource, HttpURLConnection.HTTP_UNAVAILABLE, String.valueOf(e.getMessage()));
            } catch (Stalled e) {
                throw failure(resource, HttpURLConnection.HTTP_CONFLICT, String.valueOf(e.getMessage()));
            }
        });
    }

    /** A sharded replica does not cache every resource, and an operator may list them without the permission to get one. */
    private Optional<? extends HasMetadata> fetch(HasMetadata resource) {
        Kind<? extends HasMetadata> kind = Kind.of(placements.plan().resource());
        Key key = Key.of(resource);
        String path = UncachedMetadataReader.listPath(kind, key.namespace(), key.name());
        return placements.home().api().list(path, kind.type()).items().stream()
                .filter(each -> each.getMetadata()
                        .getUid()
                        .equals(resource.getMetadata().getUid()))
                .findFirst();
    }

    private KubernetesClient clientFor(HasMetadata resource, Step method) {
        Placement placement = placements.annotation().read(resource).get(method.name());
        if (placement == null) {
            throw notPlaced(resource);
        }
        TargetSession session = placements.sessionAt(placement, resource);
        String namespace = Objects.requireNonNull(session.location().namespaceOf(Key.of(resource)));
        if (!session.mappedNamespaces().wasAcquiredBy(resource)) {
            throw notPlaced(resource);
        }
        KubernetesClient client = session.client();
        return ClientVariant.borrow(
                        client,
                        "reads",
                        new NamespaceReadsInterceptor(client.getMasterUrl().getPath(), namespace))
                .adapt(NamespacedKubernetesClient.class)
                .inNamespace(namespace);
    }

    private static KubernetesClientException notPlaced(HasMetadata resource) {
        return failure(
                resource,
                HttpURLConnection.HTTP_CONFLICT,
                "the operator has not placed it in a target yet; see its conditions");
    }

    /** Returns an exception with a {@code Status}, so that a caller can treat it as a response of the API server. */
    public static KubernetesClientException failure(HasMetadata resource, int code, String cause) {
        return new KubernetesClientException(new StatusBuilder()
                .withStatus("Failure")
                .withCode(code)
                .withMessage("cannot read in the target of %s: %s".formatted(Kind.describe(resource), cause))
                .build());
    }
}
