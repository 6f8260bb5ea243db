package io.davit.admission.builtin;

import io.davit.builtin.BuiltInKinds;
import io.davit.kinds.ResourceDefinition;
import io.davit.model.GroupVersionKind;
import io.davit.model.GroupVersionResource;
import io.davit.policy.ResourceRule;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A resource or subresource, and the operations with which its requests reach admission.
 *
 * @param subresource empty for the resource itself
 * @param kind the kind of the objects in its requests
 */
public record AdmissionTarget(
        GroupVersionResource resource,
        String subresource,
        GroupVersionKind kind,
        boolean namespaced,
        Set<String> operations) {

    private static final Set<String> CONNECT_SUBRESOURCES = Set.of("attach", "exec", "portforward", "proxy");
    private static final Map<String, String> OPERATIONS_BY_VERB =
            Map.of("create", "CREATE", "update", "UPDATE", "patch", "UPDATE", "delete", "DELETE");

    private static final List<AdmissionTarget> BUILT_IN = BuiltInKinds.load().all().stream()
            .flatMap(each -> targetsOf(each.definition()))
            .toList();

    public static AdmissionTarget of(
            GroupVersionResource resource,
            String subresource,
            GroupVersionKind kind,
            boolean namespaced,
            Collection<String> verbs) {
        Set<String> operations = resource.group().isEmpty() && CONNECT_SUBRESOURCES.contains(subresource)
                ? Set.of("CONNECT")
                : verbs.stream()
                        .flatMap(verb -> Stream.ofNullable(OPERATIONS_BY_VERB.get(verb)))
                        .collect(Collectors.toUnmodifiableSet());
        return new AdmissionTarget(resource, subresource, kind, namespaced, operations);
    }

    private static Stream<AdmissionTarget> targetsOf(ResourceDefinition parent) {
        return Stream.concat(
                Stream.of(of(parent.resource(), "", parent.kind(), parent.namespaced(), parent.verbs())),
                parent.subresources().values().stream()
                        .map(each ->
                                of(parent.resource(), each.name(), each.kind(), parent.namespaced(), each.verbs())));
    }

    public static List<AdmissionTarget> builtIn() {
        return BUILT_IN;
    }

    public static Optional<GroupVersionKind> findBuiltInKind(GroupVersionResource resource) {
        return BUILT_IN.stream()
                .filter(each -> each.resource.equals(resource) && each.subresource.isEmpty())
                .map(AdmissionTarget::kind)
                .findFirst();
    }

    /** Returns the name that a rule uses, such as {@code pods/resize}. */
    public String name() {
        return subresource.isEmpty() ? resource.resource() : resource.resource() + "/" + subresource;
    }

    /** Returns whether a rule matches any of the operations. */
    public boolean isMatchedBy(ResourceRule rule) {
        return operations.stream().anyMatch(operation -> isMatchedBy(rule, operation));
    }

    public boolean isMatchedBy(ResourceRule rule, String operation) {
        return rule.matches(operation, resource, subresource, namespaced ? "any" : "");
    }

    /** Returns whether one entry of a rule's resources refers to this target, whatever the rule's operations. */
    public boolean isNamedBy(ResourceRule rule, String entry) {
        return isMatchedBy(
                new ResourceRule(List.of("*"), rule.groups(), rule.versions(), List.of(entry), rule.scope(), List.of()),
                "*");
    }

    /** Returns whether a rule matches an operation on the resource itself. */
    public boolean isParentMatchedBy(ResourceRule rule, String operation) {
        return rule.matches(operation, resource, "", namespaced ? "any" : "");
    }
}
