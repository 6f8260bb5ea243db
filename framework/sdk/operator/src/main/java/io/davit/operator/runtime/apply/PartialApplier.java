package io.davit.operator.runtime.apply;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Digest;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Applies some fields of objects that others manage. Each resource and component has its own field manager, so that
 * several of them can own different fields of one object.
 *
 * <p>The fields are never released. Server-side apply would remove them, and a PVC without a size is worse than a stale
 * value.
 */
public final class PartialApplier {

    private static final int MAX_FIELD_MANAGER_LENGTH = 128;
    private static final int HASH_LENGTH = 17;

    private record Target(String componentName, Class<?> kind, String uid) {}

    private record LastApplied(long digest, String resourceVersion) {}

    private final ApiClient api;
    private final String operatorName;
    private final Map<Key, Map<Target, LastApplied>> lastAppliedByResource = new ConcurrentHashMap<>();

    public PartialApplier(ApiClient api, String operatorName) {
        this.api = api;
        this.operatorName = operatorName;
    }

    /** Applies the fields to this instance of the object, unless they were applied before and still have their values. */
    public <T extends HasMetadata> ApplyResult<T> apply(
            HasMetadata fields, T live, Key resource, String componentName) {
        Kind<T> kind = Kind.of(live);
        ObjectNode tree = api.tree(fields);
        tree.remove(List.of("apiVersion", "kind", "status"));
        tree.withObjectProperty("metadata")
                .put("name", live.getMetadata().getName())
                .remove("namespace");
        if (kind.namespaced()) {
            tree.withObjectProperty("metadata")
                    .put("namespace", live.getMetadata().getNamespace());
        }
        ManifestWriter.encodeStringData(tree);
        List<String> differing = FieldDiff.findChangedPaths(tree, api.tree(live));
        Manifest manifest =
                Manifest.of(tree.put("apiVersion", kind.apiVersion()).put("kind", kind.name()));

        Map<Target, LastApplied> byTarget =
                lastAppliedByResource.computeIfAbsent(resource, any -> new ConcurrentHashMap<>());
        Target target =
                new Target(componentName, kind.type(), live.getMetadata().getUid());
        LastApplied last = byTarget.get(target);
        boolean upToDate = last != null
                && last.digest() == manifest.digest()
                && (differing.isEmpty() || last.resourceVersion().equals(resourceVersion(live)));
        if (upToDate || live.isMarkedForDeletion()) {
            return new ApplyResult<>(live, ApplyResult.Outcome.UNCHANGED, List.of());
        }
        T response;
        try {
            response = api.apply(
                    kind,
                    manifest.withUidPrecondition(live),
                    fieldManagerName(resource, componentName, live),
                    ApiClient.Mode.WRITE);
        } catch (KubernetesClientException e) {
            boolean replaced = Recreation.invalidFieldCauses(e).stream()
                    .anyMatch(cause -> cause.getField().equals("metadata.uid"));
            throw e.getCode() == 404 || e.getCode() == 409 || replaced
                    ? new StaleObjectException(Kind.describe(live))
                    : e;
        }
        byTarget.put(target, new LastApplied(manifest.digest(), resourceVersion(response)));
        boolean same = resourceVersion(response).equals(resourceVersion(live))
                || (last != null && resourceVersion(response).equals(last.resourceVersion()));
        return new ApplyResult<>(
                response, same ? ApplyResult.Outcome.UNCHANGED : ApplyResult.Outcome.CHANGED, differing);
    }

    /** Discards the state of a component's objects, except for those with these UIDs. */
    public void forgetAllExcept(Key resource, String componentName, List<? extends Class<?>> kinds, Set<String> uids) {
        Map<Target, LastApplied> byTarget = lastAppliedByResource.get(resource);
        if (byTarget != null) {
            byTarget.keySet()
                    .removeIf(it -> it.componentName().equals(componentName)
                            && kinds.contains(it.kind())
                            && !uids.contains(it.uid()));
        }
    }

    public void forget(Key resource) {
        lastAppliedByResource.remove(resource);
    }

    /** Returns {@code <operator>/[<namespace>/]<resource>[:<part>]}. Objects keep it, so the format must never change. */
    private String fieldManagerName(Key resource, String componentName, HasMetadata live) {
        boolean local = Objects.equals(resource.namespace(), live.getMetadata().getNamespace());
        String name = operatorName + "/" + (local ? resource.name() : resource)
                + (componentName.isEmpty() ? "" : ":" + componentName);
        return name.length() <= MAX_FIELD_MANAGER_LENGTH
                ? name
                : name.substring(0, MAX_FIELD_MANAGER_LENGTH - HASH_LENGTH) + "-"
                        + Long.toHexString(Digest.compute(api.valueTree(name)));
    }

    private static String resourceVersion(HasMetadata object) {
        return object.getMetadata().getResourceVersion();
    }
}
