package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.ObjectJson;
import io.davit.locations.BackupException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Rewrites the namespace references in an object that is restored into another namespace, so that the restored object
 * does not act on the original.
 *
 * @param targets the target namespace for each namespace in the backup
 */
record NamespaceMapping(Map<String, String> targets) {

    private static final String NAMESPACE_FIELD = "namespace";
    private static final String NAMESPACE_NAME_LABEL = "kubernetes.io/metadata.name";
    private static final String LAST_APPLIED_ANNOTATION = "kubectl.kubernetes.io/last-applied-configuration";
    private static final List<String> SUBJECT_PREFIXES = List.of("system:serviceaccount:", "system:serviceaccounts:");

    /** Labels and annotations whose value is a namespace. */
    private static final List<String> NAMESPACE_VALUED_KEYS =
            List.of(NAMESPACE_NAME_LABEL, "meta.helm.sh/release-namespace");

    /** The prefixes of the labels with the namespace and name of the Flux object that manages an object. */
    private static final List<String> FLUX_LABEL_PREFIXES =
            List.of("helm.toolkit.fluxcd.io/", "kustomize.toolkit.fluxcd.io/");

    /** Labels and annotations for which Argo CD, ApplySets, Config Sync and Fleet would prune a copy that is not in Git. */
    private static final List<String> GITOPS_TRACKING_KEYS = List.of(
            "argocd.argoproj.io/tracking-id",
            "argocd.argoproj.io/instance",
            "argocd.argoproj.io/installation-id",
            "applyset.kubernetes.io/part-of",
            "config.k8s.io/owning-inventory",
            "configmanagement.gke.io/managed",
            "configsync.gke.io/manager",
            "configsync.gke.io/resource-id",
            "objectset.rio.cattle.io/hash",
            "objectset.rio.cattle.io/id");

    String targetNamespace(String namespace) {
        return targets.getOrDefault(namespace, namespace);
    }

    boolean isMapped(String namespace) {
        return !targetNamespace(namespace).equals(namespace);
    }

    /** Maps the user name of a service account, or the group of all service accounts in a namespace. */
    String mapSubject(String name) {
        for (String prefix : SUBJECT_PREFIXES) {
            if (name.startsWith(prefix)) {
                int colon = name.indexOf(':', prefix.length());
                int end = colon < 0 ? name.length() : colon;
                return prefix + targetNamespace(name.substring(prefix.length(), end)) + name.substring(end);
            }
        }
        return name;
    }

    /** @param resource such as {@code deployments.apps} */
    void apply(String resource, ObjectNode object) {
        applyToFields(resource, object);
        if (object.path("metadata").path("annotations") instanceof ObjectNode annotations
                && annotations.has(LAST_APPLIED_ANNOTATION)) {
            try {
                ObjectNode applied = ObjectJson.read(
                        LAST_APPLIED_ANNOTATION,
                        annotations.path(LAST_APPLIED_ANNOTATION).asText().getBytes(StandardCharsets.UTF_8));
                applyToFields(resource, applied);
                annotations.put(LAST_APPLIED_ANNOTATION, applied + "\n");
            } catch (BackupException e) {
                // kubectl cannot read it either.
            }
        }
    }

    private void applyToFields(String resource, ObjectNode object) {
        JsonNode metadata = object.path("metadata");
        mapField(metadata, resource.equals("namespaces") ? "name" : NAMESPACE_FIELD);
        for (String key : NAMESPACE_VALUED_KEYS) {
            mapField(metadata.path("labels"), key);
            mapField(metadata.path("annotations"), key);
        }
        removeGitOpsTrackingKeys(metadata, "labels");
        removeGitOpsTrackingKeys(metadata, "annotations");
        if (resource.equals("rolebindings.rbac.authorization.k8s.io")) {
            for (JsonNode each : object.path("subjects")) {
                mapField(each, NAMESPACE_FIELD);
                if (each instanceof ObjectNode subject) {
                    subject.put("name", mapSubject(subject.path("name").asText()));
                }
            }
        }
        if (resource.equals("networkpolicies.networking.k8s.io")) {
            object.path("spec").findValues("namespaceSelector").forEach(this::mapSelector);
        }
        mapField(object.path("spec").path("claimRef"), NAMESPACE_FIELD);
    }

    private void removeGitOpsTrackingKeys(JsonNode metadata, String field) {
        if (metadata.path(field) instanceof ObjectNode values) {
            values.remove(GITOPS_TRACKING_KEYS);
            for (String prefix : FLUX_LABEL_PREFIXES) {
                // A Flux object that is copied too manages the copy.
                if (isMapped(values.path(prefix + NAMESPACE_FIELD).asText())) {
                    mapField(values, prefix + NAMESPACE_FIELD);
                } else {
                    values.remove(List.of(prefix + NAMESPACE_FIELD, prefix + "name"));
                }
            }
            if (values.isEmpty()) {
                ((ObjectNode) metadata).remove(field);
            }
        }
    }

    private void mapSelector(JsonNode selector) {
        mapField(selector.path("matchLabels"), NAMESPACE_NAME_LABEL);
        for (JsonNode requirement : selector.path("matchExpressions")) {
            if (requirement.path("key").asText().equals(NAMESPACE_NAME_LABEL)
                    && requirement.path("values") instanceof ArrayNode values) {
                for (int i = 0; i < values.size(); i++) {
                    values.set(i, targetNamespace(values.get(i).asText()));
                }
            }
        }
    }

    private void mapField(JsonNode parent, String field) {
        if (parent instanceof ObjectNode object && object.path(field).isTextual()) {
            object.put(field, targetNamespace(object.path(field).asText()));
        }
    }

    /**
     * Finds the fields of a mapped object that still name an original namespace or one of its Services. Only the application knows what they mean, so
     * they are reported and not rewritten.
     */
    List<String> findUnmappedReferences(String resource, ObjectNode object) {
        List<String> found = new ArrayList<>();
        object.properties().stream()
                .filter(field -> !field.getKey().equals("metadata"))
                .forEach(field -> collectReferences(
                        field.getKey(),
                        field.getValue(),
                        resource.equals("secrets") && field.getKey().equals("data"),
                        found));
        return found;
    }

    private void collectReferences(String path, JsonNode node, boolean base64, List<String> found) {
        if (node.isTextual() && refersToSourceNamespace(path, base64 ? decodeBase64(node.asText()) : node.asText())) {
            found.add(path);
        } else if (node.isArray()) {
            for (int i = 0; i < node.size(); i++) {
                collectReferences(path + "[" + i + "]", node.get(i), base64, found);
            }
        } else {
            node.properties()
                    .forEach(field -> collectReferences(path + "." + field.getKey(), field.getValue(), base64, found));
        }
    }

    private boolean refersToSourceNamespace(String path, String value) {
        String field = path.substring(path.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
        return sourceNamespaces()
                .anyMatch(namespace -> value.contains("." + namespace + ".svc")
                        || (field.contains(NAMESPACE_FIELD) && value.equals(namespace)));
    }

    private Stream<String> sourceNamespaces() {
        return targets.keySet().stream().filter(namespace -> !targets.containsValue(namespace));
    }

    private static String decodeBase64(String base64) {
        try {
            return new String(Base64.getDecoder().decode(base64), StandardCharsets.ISO_8859_1);
        } catch (IllegalArgumentException e) {
            return "";
        }
    }
}
