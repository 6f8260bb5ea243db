package io.davit.operator.runtime.reconcile.finalization;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.reconcile.component.Component;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.davit.operator.runtime.reconcile.step.CurrentResource;
import io.davit.operator.runtime.state.InstallationMark;
import io.davit.operator.runtime.state.StateAnnotation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Remembers the operator's annotations and finalizers of the resources that await their deletion outside the selector, and
 * writes them again after {@code kubectl replace}. Nothing else about such a resource stays in memory.
 */
public final class SuspendedResources implements Component {
    private record Saved(String uid, Map<String, String> annotations, List<String> finalizers) {}

    private final String operatorName;
    private final Finalizer finalizer;
    private final Map<Key, Saved> savedByResource = new ConcurrentHashMap<>();

    public SuspendedResources(String operatorName, Finalizer finalizer) {
        this.operatorName = operatorName;
        this.finalizer = finalizer;
    }

    public void remember(HasMetadata resource) {
        Map<String, String> annotations =
                new TreeMap<>(Objects.requireNonNullElse(resource.getMetadata().getAnnotations(), Map.of()));
        annotations
                .keySet()
                .removeIf(name -> !name.startsWith(operatorName + "/") || !StateAnnotation.isBookkeeping(name));
        List<String> finalizers = Stream.of(finalizer, finalizer.teardownFinalizer())
                .filter(each -> each.isPresentOn(resource))
                .map(Finalizer::name)
                .toList();
        savedByResource.put(Key.of(resource), new Saved(resource.getMetadata().getUid(), annotations, finalizers));
    }

    /** Does nothing for a resource with a mark: it has not been replaced, or another installation has taken it over. */
    public void restoreIfReplaced(CurrentResource resource) {
        HasMetadata current = resource.get();
        if (savedByResource.get(Key.of(current)) instanceof Saved saved
                && saved.uid().equals(current.getMetadata().getUid())
                && !current.isMarkedForDeletion()
                && Annotations.get(current, operatorName + InstallationMark.ANNOTATION_SUFFIX)
                        .isEmpty()) {
            ObjectNode metadata = JsonNodeFactory.instance.objectNode();
            saved.annotations().forEach((name, value) -> {
                if (Annotations.get(current, name).isEmpty()) {
                    metadata.withObjectProperty("annotations").put(name, value);
                }
            });
            Stream.concat(current.getFinalizers().stream(), saved.finalizers().stream())
                    .distinct()
                    .forEach(metadata.putArray("finalizers")::add);
            resource.patchMetadata(current, metadata);
        }
    }

    @Override
    public void forget(Key resource) {
        savedByResource.remove(resource);
    }
}
