package io.davit.operator.runtime.reconcile.placement;

import io.davit.operator.Waiting;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.TargetPlan;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Causes;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.StaleObjectException;
import io.davit.operator.runtime.apply.TargetOwnershipMetadata;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.util.ConcurrentLruCache;
import org.springframework.util.StringUtils;

/**
 * Gives each home namespace its own namespace in one target, and keeps the resources of all others out of it. Names prove
 * nothing, because prefixes can overlap and a namespace can be deleted and created again, so the first resource records a
 * {@link NamespaceClaim}.
 *
 * <p>A resource records a proof of each claim under which it has worked. After a restore, that proof moves the claim to the
 * resource's new namespace.
 */
final class MappedNamespaces {

    /** How long it may take to notice that an administrator has deleted a namespace or its claim. */
    private static final Duration MAX_CLAIM_AGE = Duration.ofSeconds(10);

    private static final int CACHED_HOME_UIDS = 4096;

    private record Cached(NamespaceClaim claim, long readAt) {}

    /** A resource is in the same namespace for as long as it exists. */
    private record Residence(String namespace, String resourceUid) {}

    private final ClusterObjects objects;
    private final TargetOwnershipMetadata metadata;
    private final ApiClient api;
    private final boolean used;
    private final boolean preview;
    private final Map<String, Cached> claimsByNamespace = new ConcurrentHashMap<>();
    private final ConcurrentLruCache<Residence, String> homeUids;

    MappedNamespaces(ClusterObjects objects, TargetRuntime runtime) {
        this.objects = objects;
        this.metadata = (TargetOwnershipMetadata) objects.metadata();
        this.api = objects.api();
        this.used = new TargetPlan(runtime.plan()).usesMappedNamespace();
        this.preview = runtime.preview();
        this.homeUids = new ConcurrentLruCache<>(CACHED_HOME_UIDS, each -> fetchUid(runtime.home(), each.namespace()));
    }

    private static String fetchUid(ApiClient home, String namespace) {
        return home.read(Kind.of(Namespace.class).path(null, namespace), "application/json", Namespace.class)
                .getMetadata()
                .getUid();
    }

    /**
     * Checks a resource whose annotations say that it uses this target, as anyone can make them say. It writes nothing.
     *
     * @throws Waiting if the namespace is another one's, or if that is unknown
     */
    void requireAccess(HasMetadata resource) {
        if (!appliesTo(resource) || hasObjects(resource)) {
            return;
        }
        try {
            findClaim(resource)
                    .filter(claim -> !belongsToNamespaceOf(claim, resource) && !hasProof(claim, resource))
                    .ifPresent(claim -> {
                        throw namespaceTaken(claim, resource);
                    });
        } catch (KubernetesClientException e) {
            throw new Waiting(
                    "TargetUnavailable",
                    "it is unknown whose the namespace %s is: %s".formatted(namespaceOf(resource), Causes.describe(e)));
        }
    }

    /**
     * Creates and claims a resource's namespace if necessary, and returns the annotations that the resource still lacks.
     *
     * @throws Waiting if the namespace is another one's, or cannot be created
     */
    Map<String, String> acquire(HasMetadata resource) {
        if (preview || !appliesTo(resource)) {
            requireAccess(resource);
            return Map.of();
        }
        NamespaceClaim claim = findClaim(resource).orElseGet(() -> writeClaim(resource));
        if (belongsToNamespaceOf(claim, resource)) {
            Set<String> proofs = proofsOf(resource);
            return proofs.add(metadata.namespaceProof(claim.id(), resource))
                    ? Map.of(proofsKey(), String.join(",", proofs))
                    : Map.of();
        }
        if (hasProof(claim, resource)) {
            writeClaim(resource);
        } else if (!hasObjects(resource)) {
            throw namespaceTaken(claim, resource);
        }
        return Map.of();
    }

    /** Returns whether the operator has provably let a resource use its namespace, which a placement alone does not show. */
    boolean wasAcquiredBy(HasMetadata resource) {
        return hasObjects(resource)
                || (appliesTo(resource)
                        && findClaim(resource)
                                .filter(claim -> hasProof(claim, resource))
                                .isPresent());
    }

    private boolean appliesTo(HasMetadata resource) {
        return used && metadata.location().contains(new Key(namespaceOf(resource), ""));
    }

    /** The proof of a resource that was never restored saves the request for its namespace. */
    private boolean belongsToNamespaceOf(NamespaceClaim claim, HasMetadata resource) {
        return (hasProof(claim, resource) && !metadata.isRestored(resource))
                || claim.homeUid().equals(homeUidOf(resource));
    }

    private boolean hasProof(NamespaceClaim claim, HasMetadata resource) {
        return claim.homeName().equals(resource.getMetadata().getNamespace())
                && proofsOf(resource).contains(metadata.namespaceProof(claim.id(), resource));
    }

    /** A resource is never cut off from its own objects. */
    private boolean hasObjects(HasMetadata resource) {
        String namespace = namespaceOf(resource);
        return objects.pruner().dependentsOf(Key.of(resource)).stream()
                .anyMatch(object ->
                        namespace.equals(object.getMetadata().getNamespace()) && metadata.isTrusted(object, resource));
    }

    private Optional<NamespaceClaim> findClaim(HasMetadata resource) {
        String namespace = namespaceOf(resource);
        long now = api.platform().nanoTime();
        if (claimsByNamespace.get(namespace) instanceof Cached cached && isCurrent(cached, now)) {
            return Optional.of(cached.claim());
        }
        claimsByNamespace.values().removeIf(each -> !isCurrent(each, now));
        Optional<NamespaceClaim> claim = leaseIn(namespace).read().flatMap(NamespaceClaim::of);
        claim.ifPresent(found -> claimsByNamespace.put(namespace, new Cached(found, now)));
        return claim;
    }

    private static boolean isCurrent(Cached cached, long now) {
        return now - cached.readAt() < MAX_CLAIM_AGE.toNanos();
    }

    /** Returns the claim that holds afterwards, which is another namespace's if that was faster. */
    private NamespaceClaim writeClaim(HasMetadata resource) {
        String namespace = namespaceOf(resource);
        claimsByNamespace.remove(namespace);
        Lease lease = createLease(namespace);
        NamespaceClaim existing = NamespaceClaim.of(lease).orElse(null);
        if (existing != null && !hasProof(existing, resource)) {
            return existing;
        }
        NamespaceClaim claim = new NamespaceClaim(
                existing == null ? api.platform().randomUuid().toString() : existing.id(),
                resource.getMetadata().getNamespace(),
                homeUidOf(resource));
        if (!leaseIn(namespace).tryAnnotate(lease, claim.toAnnotations())) {
            throw new StaleObjectException(Kind.describe(lease));
        }
        return claim;
    }

    private Lease createLease(String namespace) {
        try {
            return leaseIn(namespace).create();
        } catch (KubernetesClientException e) {
            if (e.getCode() != 404) {
                throw e;
            }
            createNamespace(namespace);
            return leaseIn(namespace).create();
        }
    }

    private void createNamespace(String name) {
        Namespace namespace = new NamespaceBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .build();
        try {
            api.sendIgnoringResponse(
                    "POST", Kind.of(Namespace.class).path(null), "application/json", api.tree(namespace));
        } catch (KubernetesClientException e) {
            if (e.getCode() == 403) {
                throw new Waiting(
                                "NamespaceMissing",
                                "an administrator must create the namespace %s in the target %s, because the operator may not"
                                        .formatted(name, metadata.location().name()))
                        .retryAfter(MAX_CLAIM_AGE);
            }
            if (e.getCode() != 409) {
                throw e;
            }
        }
    }

    private Waiting namespaceTaken(NamespaceClaim claim, HasMetadata resource) {
        String subject = "the namespace %s in the target %s"
                .formatted(namespaceOf(resource), metadata.location().name());
        return new Waiting(
                        "NamespaceTaken",
                        claim.homeName().equals(resource.getMetadata().getNamespace())
                                ? "%s belongs to an earlier namespace named %s, or to one in another cluster; an administrator of the target can delete it with its data, or hand it over by deleting its Lease %s"
                                        .formatted(subject, claim.homeName(), TargetPlan.NAMESPACE_LEASE)
                                : subject
                                        + " belongs to another namespace; an administrator must choose prefixes that do not overlap")
                .retryAfter(MAX_CLAIM_AGE);
    }

    private String homeUidOf(HasMetadata resource) {
        return homeUids.get(new Residence(
                resource.getMetadata().getNamespace(), resource.getMetadata().getUid()));
    }

    private Set<String> proofsOf(HasMetadata resource) {
        return StringUtils.commaDelimitedListToSet(
                Annotations.get(resource, proofsKey()).orElse(""));
    }

    private String proofsKey() {
        return metadata.operatorName() + TargetOwnershipMetadata.NAMESPACE_PROOFS_SUFFIX;
    }

    private String namespaceOf(HasMetadata resource) {
        return Objects.requireNonNull(metadata.location().namespaceOf(Key.of(resource)));
    }

    private AnnotatedLease leaseIn(String namespace) {
        return new AnnotatedLease(api, namespace, TargetPlan.NAMESPACE_LEASE);
    }
}
