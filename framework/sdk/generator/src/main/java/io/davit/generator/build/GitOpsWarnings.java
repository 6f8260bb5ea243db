package io.davit.generator.build;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersion;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.client.utils.KubernetesVersionPriority;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the properties of a CRD that cause problems with GitOps tools. */
final class GitOpsWarnings {

    private GitOpsWarnings() {}

    /** Server-side apply compares an atomic list as a whole, so a default in one of its items is a difference. */
    static List<String> forDefaults(CustomResourceDefinition crd) {
        return crd.getSpec().getVersions().stream()
                .flatMap(version -> Stream.ofNullable(
                        version.getSchema().getOpenAPIV3Schema().getProperties().get("spec")))
                .flatMap(spec -> findDefaults("spec", spec, false))
                .distinct()
                .map(path ->
                        "%s: %s has a default inside an atomic list, so Argo CD with server-side apply reports resources that omit it as OutOfSync; apply the default in code"
                                .formatted(crd.getMetadata().getName(), path))
                .toList();
    }

    private static Stream<String> findDefaults(String path, JSONSchemaProps schema, boolean inAtomicList) {
        if (inAtomicList && schema.getDefault() != null) {
            return Stream.of(path);
        }
        if (schema.getItems() != null) {
            boolean atomic = inAtomicList || !"map".equals(schema.getXKubernetesListType());
            return findDefaults(path + "[*]", schema.getItems().getSchema(), atomic);
        }
        if (schema.getAdditionalProperties() != null
                && schema.getAdditionalProperties().getSchema() != null) {
            return findDefaults(path + ".*", schema.getAdditionalProperties().getSchema(), inAtomicList);
        }
        return schema.getProperties().entrySet().stream()
                .flatMap(field -> findDefaults(path + "." + field.getKey(), field.getValue(), inAtomicList));
    }

    /** Clients list the served version with the highest priority, which needs the webhook unless it is the stored one. */
    static Optional<String> forConversionWebhook(CustomResourceDefinition crd) {
        return KubernetesVersionPriority.sortByPriority(
                        crd.getSpec().getVersions(), CustomResourceDefinitionVersion::getName)
                .stream()
                .filter(CustomResourceDefinitionVersion::getServed)
                .findFirst()
                .filter(preferred -> !preferred.getStorage())
                .map(preferred ->
                        "%s cannot be listed while the operator is down or uninstalled, which stops Argo CD, because clients prefer %s; make it the storage version in your next release"
                                .formatted(crd.getMetadata().getName(), preferred.getName()));
    }
}
