package io.davit.admission.verdict;

import io.davit.admission.manifest.Manifest;
import io.davit.admission.manifest.UnreadableManifestException;
import io.davit.model.meta.Meta;
import io.davit.model.selector.LabelSelector;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Exports policies as native admission policies that a cluster evaluates itself. */
public final class PolicyExport {

    private PolicyExport() {}

    /**
     * Returns the objects to apply. Exceptions become match conditions of their policies; expired ones are omitted.
     *
     * @throws io.davit.admission.manifest.UnreadableManifestException if a binding refers to a Java policy, or a policy
     *     has an annotation that only Davit evaluates
     */
    public static List<ObjectNode> export(
            List<Manifest> manifests, Collection<? extends JavaPolicy> javaPolicies, Clock clock) {
        List<PolicyException> exceptions = manifests.stream()
                .filter(each -> each.kind().equals(PolicyException.KIND))
                .map(PolicyException::of)
                .filter(each -> clock.instant().isBefore(each.expiresAt()))
                .toList();
        List<ObjectNode> objects = new ArrayList<>();
        for (Manifest each : manifests) {
            ObjectNode object = each.object().deepCopy();
            String bound = object.at("/spec/policyName").asString("");
            if (javaPolicies.stream().anyMatch(policy -> policy.name().equals(bound))) {
                throw new UnreadableManifestException(
                        bound, "is written in Java, so only the webhook service can evaluate it");
            }
            if (PolicyObjects.isKind(object, PolicyObjects.MUTATING_KIND)
                    && exceptions.stream()
                            .anyMatch(exception -> exception
                                    .policies()
                                    .contains(Meta.of(object).name()))) {
                // A new object has no timestamp until it has been mutated.
                throw each.toRejectionException(
                        "an exception to a mutating policy cannot expire in an API server; use the webhook service");
            }
            if (PolicyObjects.isPolicy(object)) {
                if (object.at("/metadata/annotations") instanceof ObjectNode annotations) {
                    annotations.remove(PolicyObjects.OFFENDING_VALUES_ANNOTATION);
                }
                PolicyOptions.requireNoOptions(
                        each, "has no effect in an API server; remove it, or use the webhook service");
                exceptions.stream()
                        .filter(exception ->
                                exception.policies().contains(Meta.of(object).name()))
                        .forEach(exception -> object.withArray("/spec/matchConditions")
                                .addObject()
                                .put("name", "exception.davit.io/" + exception.name())
                                .put("expression", exception.toMatchCondition()));
            }
            if (object.at("/spec/paramRef") instanceof ObjectNode reference
                    && denies(object)
                    && manifests.stream().anyMatch(other -> isNamedBy(reference, other.object()))) {
                // In a file the parameter is always there. In a cluster, deleting it must not lift the policy.
                reference.put("parameterNotFoundAction", "Deny");
            }
            if (!each.kind().equals(PolicyException.KIND)) {
                objects.add(object);
            }
        }
        return objects;
    }

    private static boolean denies(ObjectNode binding) {
        return binding.at("/spec/validationActions")
                .valueStream()
                .anyMatch(action -> action.asString("").equals("Deny"));
    }

    /** A reference without a namespace follows the request, and most namespaces may have no parameter. */
    private static boolean isNamedBy(ObjectNode reference, ObjectNode object) {
        Meta meta = Meta.of(object);
        return !meta.namespace().isEmpty()
                && meta.namespace().equals(reference.path("namespace").asString(""))
                && (reference.has("selector")
                        ? LabelSelector.of(reference.get("selector")).matches(meta.labels())
                        : meta.name().equals(reference.path("name").asString("")));
    }
}
