package io.davit.operator.runtime.reconcile.finalization;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.runtime.reconcile.step.CurrentResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** {@code <operator>/finalizer}: keeps a deleted resource until the operator has cleaned up. */
public final class Finalizer {

    private final String operatorName;
    private final String name;
    private final Set<String> formerFinalizers;

    /** @param former the finalizers of an earlier implementation, which count as this one */
    public Finalizer(String operatorName, Set<String> former) {
        this(operatorName, operatorName + "/finalizer", former);
    }

    private Finalizer(String operatorName, String name, Set<String> formerFinalizers) {
        this.operatorName = operatorName;
        this.name = name;
        this.formerFinalizers = formerFinalizers;
    }

    String name() {
        return name;
    }

    /** Returns {@code <operator>/teardown}, which outlasts this finalizer, so that a finished cleanup is not repeated. */
    public Finalizer teardownFinalizer() {
        return new Finalizer(operatorName, operatorName + "/teardown", Set.of());
    }

    public boolean isPresentOn(HasMetadata resource) {
        List<String> finalizers = resource.getMetadata().getFinalizers();
        return finalizers != null && finalizers.stream().anyMatch(this::isCurrentOrFormer);
    }

    private boolean isCurrentOrFormer(String finalizer) {
        return finalizer.equals(name()) || formerFinalizers.contains(finalizer);
    }

    public void addTo(CurrentResource resource) {
        patchFinalizers(resource, finalizers -> Stream.concat(finalizers, Stream.of(name)));
    }

    void removeFrom(CurrentResource resource) {
        patchFinalizers(resource, finalizers -> finalizers.filter(each -> !isCurrentOrFormer(each)));
    }

    /** Removes this finalizer if it is present, unless an earlier implementation has the same one. */
    void removeUnlessLegacyFinalizer(CurrentResource resource) {
        if (resource.get().hasFinalizer(name) && !formerFinalizers.contains(name)) {
            patchFinalizers(resource, finalizers -> finalizers.filter(each -> !each.equals(name)));
        }
    }

    private static void patchFinalizers(CurrentResource resource, UnaryOperator<Stream<String>> change) {
        HasMetadata read = resource.get();
        ObjectNode metadata = JsonNodeFactory.instance.objectNode();
        change.apply(Stream.ofNullable(read.getMetadata().getFinalizers()).flatMap(List::stream))
                .forEach(metadata.putArray("finalizers")::add);
        resource.patchMetadata(read, metadata);
    }
}
