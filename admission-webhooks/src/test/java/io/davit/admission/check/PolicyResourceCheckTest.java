package io.davit.admission.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admission.manifest.Manifest;
import io.davit.admission.manifest.Manifests;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class PolicyResourceCheckTest {

    private static final String LOOKUP_POLICY_YAML = """
            apiVersion: davit.io/v1
            kind: ValidatingPolicy
            metadata:
              name: account-exists
              annotations:
                davit.io/lookups: "accounts: {apiVersion: v1, kind: ServiceAccount}"
            spec:
              matchConstraints:
                resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]
              variables: [{name: found, expression: object.metadata.name in variables.accounts}]
              validations: [{expression: variables.found, message: no such account}]
            """;

    private static final String OBJECTS_YAML = """
            {apiVersion: v1, kind: ServiceAccount, metadata: {name: web}}
            ---
            {apiVersion: v1, kind: ConfigMap, metadata: {name: web}}
            ---
            {apiVersion: v1, kind: ConfigMap, metadata: {name: web, namespace: shop}}
            """;

    @Test
    void looksUpObjectsInTheGivenFiles() {
        try (ManifestCheck check = new ManifestCheck()) {
            assertThat(findingMessages(check.check(parseManifests(LOOKUP_POLICY_YAML), parseManifests(OBJECTS_YAML))))
                    .containsExactly("ConfigMap shop/web: no such account");
            assertThat(findingMessages(
                            check.check(List.of(), parseManifests(LOOKUP_POLICY_YAML + "---\n" + OBJECTS_YAML))))
                    .containsExactly("ConfigMap shop/web: no such account");
        }
    }

    @Test
    void validatesDavitKindsWithoutSuppliedCrds() {
        String objects = """
                ---
                {apiVersion: davit.io/v1, kind: Backup, metadata: {name: good}, spec: {source: shop, schedule: "0 3 * * *"}}
                ---
                {apiVersion: davit.io/v1, kind: Autoscaler, metadata: {name: a}, spec: {maxReplica: 1}}
                ---
                {apiVersion: davit.io/v1, kind: Bakup, metadata: {name: a}}
                ---
                {apiVersion: davit.io/v2, kind: MutatingPolicy, metadata: {name: a}}
                """;
        try (ManifestCheck check = new ManifestCheck()) {
            List<CheckedManifest> checked = check.check(List.of(), parseManifests(LOOKUP_POLICY_YAML + objects));
            assertThat(checked)
                    .as("%s", findingMessages(checked))
                    .map(CheckedManifest::isRejected)
                    .containsExactly(false, false, true, true, true);
            assertThat(findingMessages(checked))
                    .zipSatisfy(
                            List.of(
                                    "unknown field \"spec.maxReplica\"",
                                    "unknown kind Bakup",
                                    "use kind MutatingPolicy in davit.io/v1"),
                            (finding, expected) -> assertThat(finding).contains(expected));
        }
    }

    private static List<String> findingMessages(List<CheckedManifest> checked) {
        return checked.stream()
                .flatMap(each ->
                        each.findings().stream().map(finding -> each.manifest().title() + ": " + finding.message()))
                .toList();
    }

    private static List<Manifest> parseManifests(String yaml) {
        return Manifests.read("test.yaml", yaml.getBytes(StandardCharsets.UTF_8));
    }
}
