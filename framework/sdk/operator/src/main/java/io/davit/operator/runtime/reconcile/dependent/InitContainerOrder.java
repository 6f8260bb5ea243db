package io.davit.operator.runtime.reconcile.dependent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.DeepCopy;
import io.davit.operator.runtime.api.ObservedMeta;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Keeps an upgrade of Davit from restarting pods. Up to release 24e07d52, {@code PodTemplates.merge} put a user's init
 * containers last. An object from that time keeps its order until the resource's spec changes, and is then marked.
 */
final class InitContainerOrder {
    private InitContainerOrder() {}

    static HasMetadata preserve(
            ApiClient api, String operatorName, HasMetadata desired, Optional<HasMetadata> live, HasMetadata resource) {
        List<String> wanted = namesOf(desired);
        if (wanted.size() < 2) {
            return desired;
        }
        JsonNode owner = api.tree(resource);
        if (owner.path("spec").findValues("initContainers").stream().noneMatch(listed -> listed.size() > 1)) {
            return desired;
        }
        String mark = operatorName + "/init-container-order";
        long observed = resource.getMetadata() instanceof ObservedMeta meta && meta.observedGeneration() != null
                ? meta.observedGeneration()
                : owner.at("/status/observedGeneration").asLong();
        List<String> former = live.filter(
                        object -> Annotations.get(object, mark).isEmpty())
                .map(InitContainerOrder::namesOf)
                .orElse(List.of());
        if (Objects.equals(resource.getMetadata().getGeneration(), observed) && former.containsAll(wanted)) {
            HasMetadata copy = DeepCopy.copy(api, desired);
            Objects.requireNonNull(ObjectUsage.podSpecOf(copy))
                    .getInitContainers()
                    .sort(Comparator.comparingInt(each -> former.indexOf(each.getName())));
            return copy;
        }
        ObjectNode marked = api.tree(desired);
        marked.withObject("/metadata/annotations").put(mark, "listed");
        return api.value(marked, desired.getClass());
    }

    private static List<String> namesOf(HasMetadata object) {
        return ObjectUsage.podSpecOf(object) instanceof PodSpec spec && spec.getInitContainers() != null
                ? spec.getInitContainers().stream().map(Container::getName).toList()
                : List.of();
    }
}
