package io.davit.admission.verdict;

import io.davit.admission.builtin.CheckableKind;
import io.davit.admission.manifest.Manifest;
import io.davit.model.GroupVersionKind;
import io.davit.model.error.ApiException;
import io.davit.model.meta.Meta;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Validates policy manifests offline, as an API server would. */
public final class PolicyManifestValidator {

    private static final String DEFAULT_NAMESPACE = "default";

    private PolicyManifestValidator() {}

    /**
     * Validates the manifests and returns them with defaults.
     *
     * @param javaPolicies the Java policies that bindings and exceptions may reference
     * @throws io.davit.admission.manifest.UnreadableManifestException for the first manifest that is invalid, is a
     *     duplicate, or references an unknown policy
     */
    public static List<Manifest> validate(
            Collection<Manifest> manifests, Collection<? extends JavaPolicy> javaPolicies) {
        List<Manifest> all = manifests.stream()
                .map(Lookups::withPlaceholders)
                .map(PolicyManifestValidator::validate)
                .toList();
        Set<String> titles = all.stream().map(Manifest::title).collect(Collectors.toCollection(HashSet::new));
        javaPolicies.forEach(each -> titles.add(PolicyObjects.VALIDATING_KIND + " " + each.name()));
        all.forEach(each -> referencedPolicies(each, titles).stream()
                .filter(policy -> !titles.contains(policy))
                .findFirst()
                .ifPresent(missing -> {
                    throw each.toRejectionException(
                            "it references the " + missing + ", which is not among the policies");
                }));
        Map<String, Manifest> manifestsByTitle = new HashMap<>();
        for (Manifest each : all) {
            Manifest first = manifestsByTitle.putIfAbsent(each.title(), each);
            if (first != null) {
                throw each.toRejectionException(each.title() + " is also defined in " + first.file());
            }
        }
        return all;
    }

    private static Manifest validate(Manifest manifest) {
        GroupVersionKind kind = manifest.kind();
        Optional<CheckableKind> builtIn = CheckableKind.of(kind);
        if (builtIn.isEmpty()) {
            rejectMisspelledKind(manifest);
            return manifest;
        }
        ObjectNode object = manifest.object().deepCopy();
        if (!builtIn.get().isNamespaced() && object.get("metadata") instanceof ObjectNode metadata) {
            metadata.remove("namespace");
        }
        try {
            ObjectNode valid = builtIn.get().validate(object);
            if (builtIn.get().isNamespaced() && Meta.of(valid).namespace().isEmpty()) {
                Meta.of(valid).namespace(DEFAULT_NAMESPACE);
            }
            return new Manifest(manifest.file(), manifest.line(), valid);
        } catch (ApiException e) {
            throw manifest.toRejectionException(e.message());
        }
    }

    /** Rejects misspelled policy kinds. Any other unknown kind may be a parameter. */
    public static void rejectMisspelledKind(Manifest manifest) {
        GroupVersionKind kind = manifest.kind();
        boolean isPolicyKind = kind.group().startsWith("admissionregistration")
                || kind.kind().contains("AdmissionPolicy")
                || kind.kind().equals(PolicyException.KIND.kind());
        if (isPolicyKind && !kind.equals(PolicyException.KIND)) {
            throw manifest.toRejectionException("unknown kind " + kind.kind() + " in " + kind.apiVersion()
                    + "; policies and bindings are in admissionregistration.k8s.io/v1, exceptions in davit.io/v1");
        }
        if (kind.group().endsWith("kyverno.io") || kind.group().endsWith("gatekeeper.sh")) {
            throw manifest.toRejectionException(kind.kind() + " of " + kind.apiVersion()
                    + " is not evaluated here; write it as a ValidatingAdmissionPolicy");
        }
    }

    /** Returns the titles of the policies that a binding or exception references. */
    private static List<String> referencedPolicies(Manifest manifest, Set<String> titles) {
        if (manifest.kind().equals(PolicyException.KIND)) {
            return PolicyException.of(manifest).policies().stream()
                    .map(name -> (titles.contains(PolicyObjects.MUTATING_KIND + " " + name)
                                    ? PolicyObjects.MUTATING_KIND
                                    : PolicyObjects.VALIDATING_KIND)
                            + " " + name)
                    .toList();
        }
        return Stream.of(PolicyObjects.VALIDATING_KIND, PolicyObjects.MUTATING_KIND)
                .filter(kind -> PolicyObjects.isKind(manifest.object(), kind + PolicyObjects.BINDING_KIND_SUFFIX))
                .map(kind ->
                        kind + " " + manifest.object().at("/spec/policyName").asString(""))
                .toList();
    }
}
