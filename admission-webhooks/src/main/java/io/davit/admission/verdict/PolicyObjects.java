package io.davit.admission.verdict;

import io.davit.admission.manifest.Manifest;
import io.davit.model.GroupVersionKind;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Identifies policies and bindings, and generates missing bindings. */
public final class PolicyObjects {

    public static final String VALIDATING_KIND = "ValidatingAdmissionPolicy";
    public static final String MUTATING_KIND = "MutatingAdmissionPolicy";
    public static final String BINDING_KIND_SUFFIX = "Binding";

    /**
     * The annotation that applies a policy for pods to pod templates: {@code true}, or a comma-separated list
     * of resources such as {@code deployments,cronjobs}.
     */
    public static final String POD_TEMPLATES_ANNOTATION = "davit.io/pod-templates";

    /** The annotation that, if {@code true}, admits an update whose violations the old object already had. With {@code any}, their messages may differ. */
    public static final String ALLOW_EXISTING_VIOLATIONS_ANNOTATION = "davit.io/allow-existing-violations";

    /** The annotation that maps variable names to the {@code apiVersion}, {@code kind} and {@code namespace} to read. */
    public static final String LOOKUPS_ANNOTATION = "davit.io/lookups";

    /** The annotation that, if {@code false}, leaves a policy out of scans. */
    public static final String SCAN_ANNOTATION = "davit.io/scan";

    /** The internal annotation with which a built-in policy declares its {@link OffendingValues}, one expression per line. */
    public static final String OFFENDING_VALUES_ANNOTATION = "davit.io/offending-values";

    /** The annotation that names the original of an imported policy. */
    public static final String IMPORTED_FROM_ANNOTATION = "davit.io/imported-from";

    /** The variable with which a policy for pod templates reads the object that is written: the workload, or a pod. */
    public static final String WORKLOAD_VARIABLE = "workload";

    /** The internal annotation that holds {@code spec.verifyImages} of a ValidatingPolicy once it is expanded. */
    static final String VERIFY_IMAGES_ANNOTATION = "davit.io/verify-images";

    private static final String ADMISSION_REGISTRATION_GROUP = "admissionregistration.k8s.io";

    private PolicyObjects() {}

    /** Returns whether the kind is a policy or a binding. */
    public static boolean isPolicyOrBinding(GroupVersionKind kind) {
        return kind.group().equals(ADMISSION_REGISTRATION_GROUP)
                && (kind.kind().startsWith(VALIDATING_KIND) || kind.kind().startsWith(MUTATING_KIND));
    }

    /** Returns whether an object is a validating or mutating policy. */
    public static boolean isPolicy(ObjectNode object) {
        return isKind(object, VALIDATING_KIND) || isKind(object, MUTATING_KIND);
    }

    public static boolean isBuiltIn(ObjectNode policy) {
        return Meta.of(policy).annotations().containsKey(OFFENDING_VALUES_ANNOTATION);
    }

    public static boolean isKind(ObjectNode object, String kind) {
        GroupVersionKind actual = Manifest.kindOf(object);
        return actual.group().equals(ADMISSION_REGISTRATION_GROUP)
                && actual.kind().equals(kind);
    }

    /**
     * Returns an unrestricted binding with the policy's name.
     *
     * @param kind the kind of the policy
     * @param action ignored for a mutating policy
     */
    public static ObjectNode createBinding(String kind, String policy, Action action) {
        ObjectNode binding = Json.object()
                .put("apiVersion", ADMISSION_REGISTRATION_GROUP + "/v1")
                .put("kind", kind + BINDING_KIND_SUFFIX);
        binding.putObject("metadata").put("name", policy);
        ObjectNode spec = binding.putObject("spec").put("policyName", policy);
        if (kind.equals(VALIDATING_KIND)) {
            spec.putArray("validationActions").add(action.name());
        }
        return binding;
    }

    /** Returns the manifests plus a binding for each unbound policy. */
    public static List<Manifest> withMissingBindings(Collection<Manifest> manifests, Action action) {
        return Stream.concat(manifests.stream(), createMissingBindings(manifests, action).stream())
                .toList();
    }

    /** Returns a binding for each unbound policy. */
    public static List<Manifest> createMissingBindings(Collection<Manifest> manifests, Action action) {
        List<Manifest> missing = new ArrayList<>();
        for (String kind : List.of(VALIDATING_KIND, MUTATING_KIND)) {
            Set<String> bound = manifests.stream()
                    .map(Manifest::object)
                    .filter(each -> isKind(each, kind + BINDING_KIND_SUFFIX))
                    .map(each -> each.at("/spec/policyName").asString(""))
                    .collect(Collectors.toSet());
            for (Manifest each : manifests) {
                String name = Meta.of(each.object()).name();
                if (isKind(each.object(), kind) && !bound.contains(name)) {
                    missing.add(new Manifest(each.file(), each.line(), createBinding(kind, name, action)));
                }
            }
        }
        return missing;
    }
}
