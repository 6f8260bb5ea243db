package io.davit.admission.check;

import io.davit.admission.known.KnownObjects;
import io.davit.admission.library.BuiltInPolicies;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.verdict.ExpressionText;
import io.davit.admission.verdict.Mutator;
import io.davit.admission.verdict.PodTemplate;
import io.davit.admission.verdict.PolicyException;
import io.davit.admission.verdict.PolicyObjects;
import io.davit.admission.verdict.PolicySet;
import io.davit.admission.verdict.Result;
import io.davit.admission.verdict.ReviewedRequest;
import io.davit.admission.verdict.Selectors;
import io.davit.model.meta.Meta;
import io.davit.model.selector.LabelSelector;
import io.davit.policy.PolicyInvocation;
import io.davit.policy.PolicyRequest;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Finds the verdicts that depend on a Namespace that is not among the files. It evaluates the policies once for the most
 * lenient Namespace and once for the strictest one, and a violation that only the latter has is undecided.
 */
final class UnknownNamespaces {

    private static final List<String> SELECTOR_POINTERS = List.of(
            "/spec/matchConstraints/namespaceSelector",
            "/spec/matchResources/namespaceSelector",
            "/spec/namespaceSelector");

    private final Set<String> knownNames = new HashSet<>();
    private final Set<String> dependentPolicies = new HashSet<>();
    private final SingletonSupplier<PolicySet> lenient;
    private final SingletonSupplier<PolicySet> strict;

    /** @param results those that hold in any Namespace */
    record Verdict(List<Result> results, Set<String> undecidedPolicies) {}

    /** @param manifests all valid manifests, with their defaults */
    UnknownNamespaces(List<Manifest> manifests) {
        for (Manifest each : manifests) {
            if (each.kind().equals(KnownObjects.NAMESPACE)) {
                knownNames.add(Meta.of(each.object()).name());
            } else if (selectsByLabel(each) || readsNamespace(each)) {
                dependentPolicies.addAll(
                        isException(each)
                                ? PolicyException.of(each).policies()
                                : List.of(each.object()
                                        .at("/spec/policyName")
                                        .asString(Meta.of(each.object()).name())));
            }
        }
        lenient = SingletonSupplier.of(() -> compile(manifests, false));
        strict = SingletonSupplier.of(() -> compile(manifests, true));
    }

    boolean affects(ObjectNode object) {
        String namespace = Meta.of(object).namespace();
        return !dependentPolicies.isEmpty() && !namespace.isEmpty() && !knownNames.contains(namespace);
    }

    Verdict evaluate(ReviewedRequest request, KnownObjects knownObjects) {
        request.markNamespaceUnknown();
        List<Result> certain = lenient.obtain().validate(request, knownObjects);
        Set<String> undecided = new TreeSet<>();
        for (Result possible : strict.obtain().validate(request, knownObjects)) {
            List<Result.Violation> decided = certain.stream()
                    .filter(each -> each.policy().equals(possible.policy()))
                    .flatMap(each -> each.nonExemptViolations().stream())
                    .toList();
            if (!decided.containsAll(possible.nonExemptViolations())) {
                undecided.add(possible.policy());
            }
        }
        for (Mutator each : strict.obtain().mutatingPolicies()) {
            PodTemplate template = each.findPodTemplate(request);
            PolicyRequest subject = template == null ? request : template.createRequest(template.pod());
            if (dependentPolicies.contains(each.name())
                    && !PolicyInvocation.forRequest(
                                    List.of(each.boundPolicy()),
                                    subject,
                                    strict.obtain().paramResolver(knownObjects))
                            .isEmpty()) {
                undecided.add(each.name());
            }
        }
        return new Verdict(certain, undecided);
    }

    /** The strictest Namespace is selected by every policy and binding, and by no exception. */
    private static PolicySet compile(List<Manifest> manifests, boolean strictest) {
        return new PolicySet(
                manifests.stream()
                        .filter(each -> !selectsByLabel(each) || isException(each) != strictest)
                        .map(each -> selectsByLabel(each) || readsNamespace(each)
                                ? withoutDependency(each, strictest)
                                : each)
                        .toList(),
                BuiltInPolicies.JAVA_POLICIES,
                Clock.systemUTC());
    }

    private static Manifest withoutDependency(Manifest manifest, boolean strictest) {
        ObjectNode copy = manifest.object().deepCopy();
        for (String pointer : SELECTOR_POINTERS) {
            if (copy.at(pointer) instanceof ObjectNode selector) {
                selector.withObjectProperty("matchLabels").retain(Selectors.NAMESPACE_NAME_LABEL);
                selector.withArrayProperty("matchExpressions")
                        .removeIf(each -> !each.path("key").asString("").equals(Selectors.NAMESPACE_NAME_LABEL));
            }
        }
        if (readsNamespace(manifest)) {
            // Reading the unknown Namespace is an error, unless the other operand of && or || decides.
            copy.withObjectProperty("spec").put("failurePolicy", strictest ? "Fail" : "Ignore");
        }
        return new Manifest(manifest.file(), manifest.line(), copy);
    }

    private static boolean selectsByLabel(Manifest manifest) {
        return (PolicyObjects.isPolicyOrBinding(manifest.kind()) || isException(manifest))
                && SELECTOR_POINTERS.stream()
                        .map(manifest.object()::at)
                        .filter(JsonNode::isObject)
                        .flatMap(selector -> LabelSelector.of(selector).requirements().stream())
                        .anyMatch(each -> !each.key().equals(Selectors.NAMESPACE_NAME_LABEL));
    }

    private static boolean readsNamespace(Manifest manifest) {
        return PolicyObjects.isPolicy(manifest.object())
                && ExpressionText.of(manifest.object()).readsNamespace();
    }

    private static boolean isException(Manifest manifest) {
        return manifest.kind().equals(PolicyException.KIND);
    }
}
