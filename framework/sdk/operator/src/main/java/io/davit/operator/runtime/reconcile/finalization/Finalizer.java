package io.davit.operator.runtime.reconcile.finalization;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.StaleObjectException;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** {@code <operator>/finalizer}: keeps a deleted resource until the operator has cleaned up. */
public final class Finalizer {

    private final ApiClient api;
    private final String fieldManager;
    private final String name;
    private final Set<String> formerFinalizers;

    /** @param former the finalizers of an earlier implementation, which count as this one */
    public Finalizer(ApiClient api, String manager, Set<String> former) {
        this(api, manager, manager + "/finalizer", former);
    }

    private Finalizer(ApiClient api, String fieldManager, String name, Set<String> formerFinalizers) {
        this.name = name;
        this.formerFinalizers = formerFinalizers;
        this.api = api;
        this.fieldManager = fieldManager;
    }

    String name() {
        return name;
    }

    /** Returns {@code <operator>/teardown}, which outlasts this finalizer, so that a finished cleanup is not repeated. */
    public Finalizer teardownFinalizer() {
        return new Finalizer(api, fieldManager, fieldManager + "/teardown", Set.of());
    }

    public boolean isPresentOn(HasMetadata resource) {
        List<String> finalizers = resource.getMetadata().getFinalizers();
        return finalizers != null && finalizers.stream().anyMatch(this::isCurrentOrFormer);
    }

    private boolean isCurrentOrFormer(String finalizer) {
        return finalizer.equals(name()) || formerFinalizers.contains(finalizer);
    }

    public <P extends HasMetadata> P addTo(P resource) {
        return patchFinalizers(resource, each -> true, true);
    }

    <P extends HasMetadata> P removeFrom(P resource) {
        return patchFinalizers(resource, each -> !isCurrentOrFormer(each), false);
    }

    /** Removes this finalizer if it is present, unless an earlier implementation has the same one. */
    <P extends HasMetadata> P removeUnlessLegacyFinalizer(P resource) {
        return resource.hasFinalizer(name) && !formerFinalizers.contains(name)
                ? patchFinalizers(resource, each -> !each.equals(name), false)
                : resource;
    }

    private <P extends HasMetadata> P patchFinalizers(P resource, Predicate<String> keep, boolean add) {
        ObjectMeta meta = resource.getMetadata();
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        ObjectNode metadata = patch.putObject("metadata").put("resourceVersion", meta.getResourceVersion());
        ArrayNode finalizers = metadata.putArray("finalizers");
        if (meta.getFinalizers() != null) {
            meta.getFinalizers().stream().filter(keep).forEach(finalizers::add);
        }
        if (add) {
            finalizers.add(name());
        }
        try {
            return api.merge(Kind.of(resource), meta, patch, fieldManager);
        } catch (KubernetesClientException e) {
            if (e.getCode() == 404 || e.getCode() == 409) {
                throw new StaleObjectException(Kind.describe(resource));
            }
            throw e;
        }
    }
}
