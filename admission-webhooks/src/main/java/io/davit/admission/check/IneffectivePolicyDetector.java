package io.davit.admission.check;

import io.davit.admission.cluster.ServedResource;
import io.davit.admission.known.KnownObjects;
import io.davit.admission.known.ParamResolver;
import io.davit.admission.library.BuiltInPolicies;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.verdict.PolicyObjects;
import io.davit.admission.verdict.UndefinedField;
import io.davit.admission.verdict.UnknownAnnotations;
import io.davit.model.GroupVersionKind;
import io.davit.model.meta.Meta;
import io.davit.policy.MatchConstraints;
import io.davit.policy.ParamReference;
import io.davit.policy.PolicyBinding;
import io.davit.policy.ResourceRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Finds the policies and bindings that would let every object pass because they match nothing. */
final class IneffectivePolicyDetector {

    private static final String WILDCARD = "*";

    private final List<Manifest> manifests;
    private final List<ServedResource> servedResources;
    private final UnknownKindHandler unknownKinds;
    private final KnownObjects knownObjects;

    /** @param manifests policies, bindings and possible parameters, with their defaults */
    IneffectivePolicyDetector(
            List<Manifest> manifests, List<ServedResource> servedResources, UnknownKindHandler unknownKinds) {
        this.manifests = manifests;
        this.servedResources = servedResources;
        this.unknownKinds = unknownKinds;
        this.knownObjects =
                KnownObjects.of(manifests.stream().map(Manifest::object).toList());
    }

    List<CheckedManifest> findWarnings() {
        List<CheckedManifest> warnings = new ArrayList<>();
        for (Manifest each : manifests) {
            if (PolicyObjects.isPolicyOrBinding(each.kind())) {
                boolean binding = each.kind().kind().endsWith(PolicyObjects.BINDING_KIND_SUFFIX);
                String policy = binding
                        ? each.object().at("/spec/policyName").asString("")
                        : Meta.of(each.object()).name();
                List<Finding> findings = (binding ? findBindingWarnings(each, policy) : findPolicyWarnings(each))
                        .stream()
                                .distinct()
                                .map(reason -> new Finding(policy, false, reason))
                                .toList();
                if (!findings.isEmpty()) {
                    warnings.add(new CheckedManifest(each, findings, false));
                }
            }
        }
        return warnings;
    }

    private List<String> findPolicyWarnings(Manifest policy) {
        List<String> warnings = new ArrayList<>(findRuleWarnings(resourceRulesOf(policy.object())));
        warnings.addAll(UnknownAnnotations.findWarnings(policy.object()));
        if (!PolicyObjects.isBuiltIn(policy.object())) {
            UndefinedField.findAll(policy).forEach(each -> warnings.add(each.message()));
        }
        return warnings;
    }

    private static List<ResourceRule> resourceRulesOf(ObjectNode policy) {
        return MatchConstraints.of(policy.at("/spec/matchConstraints")).rules();
    }

    private List<String> findRuleWarnings(List<ResourceRule> rules) {
        List<String> warnings = new ArrayList<>();
        for (ResourceRule rule : rules) {
            rule.resources()
                    .forEach(resource ->
                            findUnmatchedResourceWarning(rule, resource).ifPresent(warnings::add));
        }
        if (!rules.isEmpty() && rules.stream().noneMatch(IneffectivePolicyDetector::matchesCreation)) {
            warnings.add("matches nothing in this check, which evaluates only the creation of objects");
        }
        return warnings;
    }

    private static boolean matchesCreation(ResourceRule rule) {
        return containsOrWildcard(rule.operations(), "CREATE")
                && rule.resources().stream().anyMatch(each -> !each.contains("/") || each.endsWith("/*"));
    }

    /** A resource that is missing from a custom group may exist in the cluster, so only evident mistakes count. */
    private Optional<String> findUnmatchedResourceWarning(ResourceRule rule, String resource) {
        String name = resource.split("/", -1)[0];
        List<ServedResource> inGroups = servedResources.stream()
                .filter(each ->
                        containsOrWildcard(rule.groups(), each.resource().group()))
                .toList();
        if (inGroups.stream().anyMatch(each -> matchesResource(rule, name, each))
                || name.endsWith("reviews")
                || name.equals("bindings")) {
            return Optional.empty();
        }
        boolean onlyReservedGroups = rule.groups().stream()
                .allMatch(group -> !group.equals(WILDCARD) && unknownKinds.isReservedGroup(group));
        Optional<ServedResource> servedResource = (onlyReservedGroups ? servedResources : inGroups)
                .stream()
                        .filter(each -> name.equalsIgnoreCase(each.resource().resource())
                                || name.equalsIgnoreCase(each.kind().kind()))
                        // The versions of a kind without its CRD are unknown.
                        .filter(each -> !unknownKinds.hasPlaceholder(each.kind())
                                || !name.equals(each.resource().resource()))
                        .findFirst();
        if (!onlyReservedGroups && servedResource.isEmpty() && name.equals(name.toLowerCase(Locale.ROOT))) {
            return Optional.empty();
        }
        return Optional.of("the rule for %s in apiGroups %s and apiVersions %s%s can match nothing%s"
                .formatted(
                        resource,
                        quote(rule.groups()),
                        quote(rule.versions()),
                        rule.scope().equals(WILDCARD) ? "" : " with scope " + rule.scope(),
                        servedResource
                                .map(each -> "; did you mean the %s resource %s in %s?"
                                        .formatted(
                                                each.namespaced() ? "namespaced" : "cluster-scoped",
                                                each.resource().resource(),
                                                each.kind().apiVersion()))
                                .orElse("")));
    }

    private static boolean matchesResource(ResourceRule rule, String name, ServedResource served) {
        return (name.equals(WILDCARD) || name.equals(served.resource().resource()))
                && containsOrWildcard(rule.versions(), served.resource().version())
                && !rule.scope().equals(served.namespaced() ? "Cluster" : "Namespaced");
    }

    private List<String> findBindingWarnings(Manifest manifest, String policyName) {
        String kind = manifest.kind().kind().replace(PolicyObjects.BINDING_KIND_SUFFIX, "");
        Optional<ObjectNode> policy = manifests.stream()
                .map(Manifest::object)
                .filter(each ->
                        PolicyObjects.isKind(each, kind) && Meta.of(each).name().equals(policyName))
                .findFirst();
        if (policy.isEmpty()) {
            return BuiltInPolicies.JAVA_POLICIES.stream()
                            .anyMatch(each -> each.name().equals(policyName))
                    ? List.of()
                    : List.of("can match nothing: the " + kind + " " + policyName + " is not among the files");
        }
        PolicyBinding binding = PolicyBinding.of(manifest.object());
        List<ResourceRule> bindingRules = binding.matchResources().rules();
        List<String> warnings = new ArrayList<>(findRuleWarnings(bindingRules));
        if (!bindingRules.isEmpty()
                && resourceRulesOf(policy.get()).stream()
                        .noneMatch(rule -> bindingRules.stream().anyMatch(other -> overlaps(rule, other)))) {
            warnings.add("can match nothing: its resourceRules select none of the policy's resources");
        }
        GroupVersionKind paramKind = Manifest.kindOf(policy.get().at("/spec/paramKind"));
        ParamReference reference = binding.paramRef();
        if (reference != null
                && !reference.denyIfNotFound()
                && !paramKind.kind().isEmpty()
                && isParamMissing(paramKind, reference)) {
            warnings.add(
                    "matches nothing in this check: its parameter, a " + paramKind.kind() + ", is not among the files");
        }
        return warnings;
    }

    /** A reference without a namespace is resolved in the namespace of each object. */
    private boolean isParamMissing(GroupVersionKind kind, ParamReference reference) {
        Stream<String> namespaces = reference.namespace().isEmpty()
                ? manifests.stream()
                        .filter(each -> each.kind().equals(kind))
                        .map(each -> Meta.of(each.object()).namespace())
                : Stream.of(reference.namespace());
        return namespaces.noneMatch(namespace -> ParamResolver.isResolvableOffline(
                knownObjects, kind, new ParamReference(reference.name(), namespace, reference.selector(), false)));
    }

    private static boolean overlaps(ResourceRule one, ResourceRule other) {
        return overlaps(one.groups(), other.groups()) && overlaps(one.resources(), other.resources());
    }

    private static boolean overlaps(List<String> one, List<String> other) {
        return Stream.concat(one.stream(), other.stream()).anyMatch(each -> each.contains(WILDCARD))
                || one.stream().anyMatch(other::contains);
    }

    private static boolean containsOrWildcard(List<String> values, String desired) {
        return values.contains(WILDCARD) || values.contains(desired);
    }

    private static List<String> quote(List<String> values) {
        return values.stream().map(each -> '"' + each + '"').toList();
    }
}
