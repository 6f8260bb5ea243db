package io.davit.backup.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.ObjectPath;
import io.davit.crds.backup.Restore;
import io.davit.locations.BackupException;
import io.davit.operator.runtime.api.KubernetesJson;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MigrationTest {

    private static final KubernetesSerialization SERIALIZATION = new KubernetesJson().serialization();
    private static final ObjectPath DEPLOYMENT_PATH = new ObjectPath("apps", "v1", "deployments", "shop", "web");
    private static final ObjectPath CUSTOM_RESOURCE_PATH = new ObjectPath("example.com", "v1", "sites", "shop", "web");

    private static final String DEPLOYMENT_YAML = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web, namespace: shop, uid: one, labels: {tier: front}, annotations: {team: sales}}
            spec:
              replicas: 3
              template: {spec: {containers: [{name: web, image: nginx}, {name: log, image: busybox}]}}
            """;

    private static ObjectNode parseYaml(String yaml) {
        return SERIALIZATION.convertValue(SERIALIZATION.unmarshal("---\n" + yaml, Map.class), ObjectNode.class);
    }

    private static Migration migration(String spec) {
        return new Migration(SERIALIZATION.unmarshal("backup: nightly\n" + spec, Restore.Spec.class));
    }

    private static Migration migrationWithPatch(String type, String patch) {
        return migration("patches: [{target: {}, type: %s, patch: '%s'}]".formatted(type, patch));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            docker.io               | nginx                          | new.io/library/nginx
            docker.io               | nginx:1.29                     | new.io/library/nginx:1.29
            docker.io               | bitnami/redis@sha256:ab        | new.io/bitnami/redis@sha256:ab
            docker.io               | index.docker.io/nginx          | new.io/library/nginx
            docker.io               | quay.io/nginx                  | quay.io/nginx
            docker.io               | localhost/nginx                | localhost/nginx
            docker.io               | docker.io.example.com/a        | docker.io.example.com/a
            docker.io/library/      | nginx:1.29                     | new.io/nginx:1.29
            docker.io/library/nginx | nginx:1.29                     | new.io:1.29
            docker.io/library/nginx | nginx-exporter                 | nginx-exporter
            old.io                  | old.io:5000/a                  | old.io:5000/a
            old.io:5000             | old.io:5000/a                  | new.io/a
            old.io/team             | old.io/team/a                  | new.io/a
            old.io/team             | old.io/teams/a                 | old.io/teams/a
            old.io                  | OLD.io/a                       | new.io/a
            """)
    void mapsImagesAtPathBoundaries(String prefix, String image, String mapped) {
        Migration migration = migration("imageRegistryMapping: {'%s': new.io/mirror}".formatted(prefix));

        assertThat(migration.mapImage(image)).isEqualTo(mapped.replace("new.io", "new.io/mirror"));
        assertThat(migration.unmatchedRuleWarnings("", "").isEmpty()).isEqualTo(!mapped.equals(image));
    }

    @Test
    void appliesTheLongestPrefixOnce() {
        Migration migration = migration("imageRegistryMapping: {a.io: b.io, a.io/team: c.io, b.io: d.io}");

        assertThat(migration.mapImage("a.io/team/app")).isEqualTo("c.io/app");
        assertThat(migration.mapImage("a.io/app")).isEqualTo("b.io/app");
        assertThat(migration.unmatchedRegistries()).containsOnlyKeys("b.io");
    }

    @Test
    void mapsEveryTemplateOfAnyKind() {
        String site = """
                kind: Site
                spec:
                  image: old.io/other
                  storageClassName: slow
                  volumeClaimTemplates:
                  - spec: {storageClassName: %2$s}
                  - metadata: {annotations: {volume.beta.kubernetes.io/storage-class: %2$s}}
                  - spec: {storageClassName: local}
                  roles:
                  - template:
                      spec:
                        containers: [{image: %1$s/a}, {image: %1$s/b}, {name: c}]
                        initContainers: [{image: %1$s/c}]
                        ephemeralContainers: [{image: %1$s/d}]
                        volumes:
                        - image: {reference: %1$s/e}
                        - ephemeral: {volumeClaimTemplate: {spec: {storageClassName: %2$s}}}
                status: {containers: [{image: old.io/a}]}
                """;
        Migration migration =
                migration("imageRegistryMapping: {old.io: new.io}\nstorageClassMapping: {slow: fast, fast: x}");

        assertThat((JsonNode) migration
                        .apply(CUSTOM_RESOURCE_PATH, parseYaml(site.formatted("old.io", "slow")))
                        .object())
                .isEqualTo(parseYaml(site.formatted("new.io", "fast")));
        assertThat(migration.unmatchedStorageClasses()).containsOnlyKeys("fast");
    }

    @ParameterizedTest
    @CsvSource({"persistentvolumes", "persistentvolumeclaims"})
    void mapsTheStorageClassFieldAndAnnotationOfPvsAndPvcs(String resource) {
        String volume = """
                metadata: {annotations: {volume.beta.kubernetes.io/storage-class: %1$s}}
                spec: {storageClassName: %1$s}
                """;
        JsonNode mapped = migration("storageClassMapping: {slow: fast}")
                .apply(new ObjectPath("", "v1", resource, null, "a"), parseYaml(volume.formatted("slow")))
                .object();

        assertThat(mapped).isEqualTo(parseYaml(volume.formatted("fast")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            null      | {spec: {template: {spec: {containers: [{name: log, image: a}]}}}}                 | nginx a
            Strategic | {spec: {template: {spec: {containers: [{name: log, $patch: delete}]}}}}           | nginx
            Merge     | {spec: {template: {spec: {containers: [{name: log, image: a}]}}}}                 | a
            null      | [{op: replace, path: /spec/template/spec/containers/0/image, value: a}]           | a busybox
            JSON      | [{op: test, path: /spec/replicas, value: 1}, {op: remove, path: /spec/template}]  | nginx busybox
            """)
    void appliesEachTypeOfPatch(String type, String patch, String images) {
        assertThat(migrationWithPatch(type, patch)
                        .apply(DEPLOYMENT_PATH, parseYaml(DEPLOYMENT_YAML))
                        .object()
                        .findValuesAsText("image"))
                .containsExactly(images.split(" "));
    }

    @Test
    void patchesCustomResourcesWithAMergePatch() {
        ObjectNode site = parseYaml("{kind: Site, spec: {size: 1, color: red}}");

        assertThat((JsonNode) migrationWithPatch("null", "{spec: {size: 2}}")
                        .apply(CUSTOM_RESOURCE_PATH, site)
                        .object())
                .isEqualTo(parseYaml("{kind: Site, spec: {size: 2, color: red}}"));
        assertThatThrownBy(() ->
                        migrationWithPatch("Strategic", "{spec: {size: 2}}").apply(CUSTOM_RESOURCE_PATH, site))
                .hasMessageContaining("use type Merge or JSON");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {group: apps, version: v1, kind: Deployment, namespace: shop, name: web} | true
            {name: 'w.*', labelSelector: 'tier in (front)', annotationSelector: team} | true
            {name: we}                    | false
            {namespace: mail}             | false
            {kind: StatefulSet}           | false
            {group: batch}                | false
            {version: v2}                 | false
            {labelSelector: tier!=front}  | false
            {annotationSelector: team=it} | false
            """)
    void selectsObjectsAsKustomizeDoes(String target, boolean selected) {
        Migration migration = migration("patches: [{target: %s, patch: 'spec: {replicas: 0}'}]".formatted(target));

        assertThat(migration.apply(DEPLOYMENT_PATH, parseYaml(DEPLOYMENT_YAML)).patched())
                .isEqualTo(selected);
        assertThat(migration.unmatchedRuleWarnings("", "").contains("patches[0] matches nothing"))
                .isEqualTo(!selected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            null  | {metadata: {namespace: kube-system}}                 | must not change metadata.namespace
            null  | [{op: remove, path: /metadata/namespace}]            | must not change metadata.namespace
            null  | {metadata: {name: other}}                            | must not change metadata.name
            null  | {metadata: {uid: two}}                               | must not change metadata.uid
            Merge | {kind: ClusterRoleBinding}                           | must not change kind
            Merge | {apiVersion: v1}                                     | must not change apiVersion
            Merge | {metadata: null}                                     | must not change metadata.namespace
            null  | [{op: remove, path: /spec/paused}]                   | nonexistent key: paused
            Merge | {spec: {replicas: many}}                             | replicas
            """)
    void rejectsPatchThatChangesIdentityOrInvalidatesObject(String type, String patch, String cause) {
        Migration migration = migrationWithPatch(type, patch);

        assertThatThrownBy(() -> migration.apply(DEPLOYMENT_PATH, parseYaml(DEPLOYMENT_YAML)))
                .isInstanceOf(BackupException.class)
                .hasMessageStartingWith("patches[0] does not apply")
                .hasMessageContaining(cause);
        assertThat(migration.unmatchedRuleWarnings("", "")).isEmpty();
    }

    @Test
    void patchesNamespaceObjectOnlyInClusterWideRestore() {
        ObjectPath path = new ObjectPath("", "v1", "namespaces", null, "shop");
        ObjectNode namespace = parseYaml("{apiVersion: v1, kind: Namespace, metadata: {name: shop}}");
        String patches = "patches: [{target: {}, patch: 'metadata: {labels: {a: b}}'}]";

        assertThat(migration(patches).apply(path, namespace).patched()).isTrue();
        assertThat(migration("namespaces: [shop]\n" + patches)
                        .apply(path, namespace)
                        .patched())
                .isFalse();
    }

    @Test
    void warnsAboutAMisspelledField() {
        assertThat(migrationWithPatch("null", "{spec: {replica: 0}}")
                        .apply(DEPLOYMENT_PATH, parseYaml(DEPLOYMENT_YAML))
                        .warnings())
                .containsExactly("patches[0]: unknown field \"spec.replica\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            imageRegistryMapping: {bitnami: new.io}                    | "bitnami" must be a registry host
            imageRegistryMapping: {old.io: 'https://new.io'}           | "https://new.io" must be a registry host
            imageRegistryMapping: {old.io: ''}                         | "" must be a registry host
            patches: [{target: {name: '*'}, patch: '{}'}]              | patches[0].target.name:
            patches: [{target: {labelSelector: 'a in'}, patch: '{}'}]  | patches[0].target.labelSelector:
            patches: [{target: {}, patch: '{a: '}]                     | patches[0].patch:
            patches: [{target: {}, patch: text}]                       | must be a map, or a list
            patches: [{target: {}, patch: '[{op: set, path: /a}]'}]    | each operation needs an op
            patches: [{target: {}, patch: '[{op: add, path: a.b}]'}]   | starts with a slash
            patches: [{target: {}, patch: '[1]'}]                      | each operation needs an op
            patches: [{target: {}, patch: '[{op: 1, path: []}]'}]      | each operation needs an op
            patches: [{target: {}, patch: '{}', type: JSON}]           | must be a list
            patches: [{target: {}, patch: '[]', type: Merge}]          | must be a map for type Merge
            """)
    void rejectsAMalformedSpec(String spec, String message) {
        assertThatThrownBy(() -> migration(spec))
                .isInstanceOf(BackupException.class)
                .hasMessageContaining(message);
    }
}
