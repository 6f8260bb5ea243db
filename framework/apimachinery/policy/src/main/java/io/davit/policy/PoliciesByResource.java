package io.davit.policy;

import io.davit.model.GroupResource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Finds the policies that may match a request, in a time that does not depend on how many others there are. */
public final class PoliciesByResource<T> {

    private final Map<String, List<T>> byResource = new HashMap<>();
    private final List<T> forAnyResource = new ArrayList<>();

    /** @param policies in the order in which they are evaluated */
    public PoliciesByResource(List<T> policies, Function<T, MatchConstraints> constraints) {
        for (T policy : policies) {
            Set<String> resources = resources(constraints.apply(policy));
            if (resources.isEmpty() || resources.contains("*")) {
                forAnyResource.add(policy);
                byResource.values().forEach(each -> each.add(policy));
            } else {
                resources.forEach(resource -> byResource
                        .computeIfAbsent(resource, any -> new ArrayList<>(forAnyResource))
                        .add(policy));
            }
        }
    }

    private static Set<String> resources(MatchConstraints constraints) {
        return constraints.rules().stream()
                .flatMap(rule -> rule.resources().stream())
                .map(resource -> resource.split("/", 2)[0])
                .collect(Collectors.toSet());
    }

    /** The candidates for a resource. Its group and version don't count: equivalent resources differ in nothing else. */
    public List<T> of(GroupResource resource) {
        return ExemptResources.contain(resource)
                ? List.of()
                : Collections.unmodifiableList(byResource.getOrDefault(resource.resource(), forAnyResource));
    }
}
