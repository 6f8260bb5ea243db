package io.davit.admission.verdict;

import io.davit.admission.manifest.Manifest;
import io.davit.model.GroupVersionKind;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The custom resources that hold a policy together with its binding. Their spec is that of a ValidatingAdmissionPolicy
 * or MutatingAdmissionPolicy, plus the binding's {@code validationActions} and {@code paramRef}.
 */
public final class PolicyResources {

    public static final GroupVersionKind VALIDATING_KIND = new GroupVersionKind("davit.io", "v1", "ValidatingPolicy");
    public static final GroupVersionKind MUTATING_KIND = new GroupVersionKind("davit.io", "v1", "MutatingPolicy");

    private PolicyResources() {}

    /**
     * Returns the manifests in the form that an API server validates: each of these resources becomes a policy and a
     * binding, and lookups are declared as variables. Other manifests are returned as they are.
     *
     * @param action for a resource without {@code validationActions}
     * @throws io.davit.admission.manifest.UnreadableManifestException if a policy has invalid lookups or image rules
     */
    public static List<Manifest> expand(Collection<Manifest> manifests, Action action) {
        return manifests.stream()
                .flatMap(each -> expand(each, action))
                .map(Lookups::withPlaceholders)
                .toList();
    }

    private static Stream<Manifest> expand(Manifest resource, Action action) {
        boolean validates = resource.kind().equals(VALIDATING_KIND);
        if (!validates && !resource.kind().equals(MUTATING_KIND)) {
            return Stream.of(resource);
        }
        String kind = validates ? PolicyObjects.VALIDATING_KIND : PolicyObjects.MUTATING_KIND;
        ObjectNode binding =
                PolicyObjects.createBinding(kind, Meta.of(resource.object()).name(), action);
        ObjectNode policy = Json.object().setAll(resource.object().deepCopy());
        policy.put("kind", kind).set("apiVersion", binding.get("apiVersion")).remove("status");
        if (policy.get("spec") instanceof ObjectNode spec) {
            for (String field : List.of("validationActions", "paramRef")) {
                if (spec.has(field)) {
                    binding.withObjectProperty("spec").set(field, spec.remove(field));
                }
            }
        }
        if (validates) {
            ImageSignatures.expandVerifyImages(resource, policy, binding);
        }
        return Stream.of(policy, binding).map(each -> new Manifest(resource.file(), resource.line(), each));
    }
}
