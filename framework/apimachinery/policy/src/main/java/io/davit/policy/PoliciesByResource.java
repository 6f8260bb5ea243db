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

/**
 * Indexes policies by resource, so that finding the candidates for a request does not depend on the number of other
 * policies.
 */
public final class PoliciesByResource<T> {

    private final Map<String, List<T>> byResource = new HashMap<>();
    private final List<T> wildcardPolicies = new ArrayList<>();

    /**
     * @param policies the policies in evaluation order
     */
    public PoliciesByResource(List<T> policies, Function<T, MatchConstraints> constraints) {
        for (T policy : policies) {
            Set<String> resources = matchedResourceNames(constraints.apply(policy));
            if (resources.isEmpty() || resources.contains("*")) {
                wildcardPolicies.add(policy);
                byResource.values().forEach(each -> each.add(policy));
            } else {
                resources.forEach(resource -> byResource
                        .computeIfAbsent(resource, any -> new ArrayList<>(wildcardPolicies))
                        .add(policy));
            }
        }
    }

    private static Set<String> matchedResourceNames(MatchConstraints constraints) {
        return constraints.rules().stream()
                .flatMap(rule -> rule.resources().stream())
                .map(resource -> resource.split("/", 2)[0])
                .collect(Collectors.toSet());
    }

    /**
     * Returns the candidates for a resource. The group and version are ignored, because equivalent resources may differ
     * in them.
     */
    public List<T> candidatesFor(GroupResource resource) {
        return ExemptResources.contains(resource)
                ? List.of()
                : Collections.unmodifiableList(byResource.getOrDefault(resource.resource(), wildcardPolicies));
    }
}
