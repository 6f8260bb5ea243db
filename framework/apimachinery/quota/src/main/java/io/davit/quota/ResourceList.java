package io.davit.quota;

import io.davit.model.json.Json;
import io.davit.model.quantity.Quantity;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A {@code ResourceList}: quantities by resource name, sorted by name. */
public final class ResourceList {

    private static final List<String> POD_LEVEL_RESOURCES = List.of("cpu", "memory", "hugepages-");

    private final Map<String, Quantity> quantities = new TreeMap<>();

    private ResourceList() {}

    public static ResourceList empty() {
        return new ResourceList();
    }

    /** Parses a {@code ResourceList}. */
    public static ResourceList of(JsonNode list) {
        ResourceList resourceList = new ResourceList();
        list.properties()
                .forEach(e -> resourceList.quantities.put(
                        e.getKey(), Quantity.parse(e.getValue().asString("0"))));
        return resourceList;
    }

    public static ResourceList of(Map<String, Quantity> byResource) {
        ResourceList resourceList = new ResourceList();
        resourceList.quantities.putAll(byResource);
        return resourceList;
    }

    public static ResourceList of(String resource, Quantity amount) {
        return of(Map.of(resource, amount));
    }

    /** Returns the same amount for each of the resources. */
    public static ResourceList withSameAmount(List<String> resources, long amount) {
        ResourceList resourceList = new ResourceList();
        resources.forEach(resource -> resourceList.quantities.put(resource, Quantity.of(amount)));
        return resourceList;
    }

    /**
     * Returns a pod's effective requests or limits. Containers and sidecars are summed, and each other init container
     * counts together with the sidecars started before it. Pod-level resources take precedence.
     *
     * @param field {@code requests} or {@code limits}
     */
    public static ResourceList ofPod(JsonNode spec, String field) {
        ResourceList total = new ResourceList();
        for (JsonNode container : spec.path("containers")) {
            total.add(of(container.path("resources").path(field)));
        }
        ResourceList sidecars = new ResourceList();
        ResourceList before = new ResourceList();
        for (JsonNode container : spec.path("initContainers")) {
            ResourceList containerResources = of(container.path("resources").path(field));
            if (container.path("restartPolicy").asString("").equals("Always")) {
                total.add(containerResources);
                sidecars.add(containerResources);
                before.mergeMax(sidecars);
            } else {
                containerResources.add(sidecars);
                before.mergeMax(containerResources);
            }
        }
        total.mergeMax(before);
        of(spec.path("resources").path(field)).quantities.forEach((resource, amount) -> {
            if (POD_LEVEL_RESOURCES.stream().anyMatch(resource::startsWith)) {
                total.quantities.put(resource, amount);
            }
        });
        return total;
    }

    public boolean has(String resource) {
        return quantities.containsKey(resource);
    }

    /** Returns the quantity of a resource; zero if absent. */
    public Quantity get(String resource) {
        return quantities.getOrDefault(resource, Quantity.ZERO);
    }

    public void forEach(BiConsumer<String, Quantity> action) {
        quantities.forEach(action);
    }

    public Set<String> names() {
        return Collections.unmodifiableSet(quantities.keySet());
    }

    public boolean isEmpty() {
        return quantities.isEmpty();
    }

    public ResourceList plus(ResourceList other) {
        ResourceList sum = of(quantities);
        sum.add(other);
        return sum;
    }

    public ResourceList minus(ResourceList other) {
        ResourceList difference = of(quantities);
        other.forEach((resource, amount) ->
                difference.quantities.put(resource, get(resource).minus(amount)));
        return difference;
    }

    /** Returns the increase over the earlier quantities; zero for those that did not increase. */
    public ResourceList positiveDeltaFrom(ResourceList before) {
        ResourceList growth = minus(before);
        growth.quantities.replaceAll((resource, amount) -> amount.max(Quantity.ZERO));
        return growth;
    }

    /** Returns the amounts of the given resources only. */
    public ResourceList mask(Set<String> resources) {
        return filter((resource, amount) -> resources.contains(resource));
    }

    public ResourceList withoutZeros() {
        return filter((resource, amount) -> !amount.isZero());
    }

    /** Returns the resources with negative amounts. */
    public Set<String> negativeResources() {
        return filter((resource, amount) -> amount.signum() < 0).names();
    }

    /** Serializes the quantities as a {@code ResourceList}. */
    public ObjectNode toJson() {
        ObjectNode list = Json.object();
        quantities.forEach((resource, amount) -> list.put(resource, amount.toString()));
        return list;
    }

    /** Returns the form used in messages, such as {@code cpu=1,memory=1Gi}. */
    @Override
    public String toString() {
        return quantities.entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue())
                .collect(Collectors.joining(","));
    }

    private ResourceList filter(BiPredicate<String, Quantity> predicate) {
        ResourceList retained = new ResourceList();
        quantities.forEach((resource, amount) -> {
            if (predicate.test(resource, amount)) {
                retained.quantities.put(resource, amount);
            }
        });
        return retained;
    }

    private void add(ResourceList other) {
        other.quantities.forEach((resource, amount) -> quantities.merge(resource, amount, Quantity::plus));
    }

    private void mergeMax(ResourceList other) {
        other.quantities.forEach((resource, amount) -> quantities.merge(resource, amount, Quantity::max));
    }
}
