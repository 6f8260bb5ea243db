package io.davit.backup.verification;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.BackupFixtures;
import io.davit.backup.InMemoryRun;
import io.davit.backup.capture.BackupCapture;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.connection.Connections;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.FileBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunReader;
import io.davit.repository.run.RunWriter;
import io.davit.repository.run.Verification;
import io.davit.test.DavitExtension;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class BackupVerifierTest {

    private static final String OBJECTS_JSON = """
            {"apiVersion":"v1","kind":"Namespace","metadata":{"name":"shop"}}
            {"apiVersion":"v1","kind":"ServiceAccount","metadata":{"name":"web","namespace":"shop"}}
            {"apiVersion":"v1","kind":"LimitRange","metadata":{"name":"small","namespace":"shop"},
             "spec":{"limits":[{"type":"Container","default":{"cpu":"100m"}}]}}
            {"apiVersion":"v1","kind":"Service","metadata":{"name":"web","namespace":"shop"},
             "spec":{"type":"NodePort","selector":{"app":"web"},"ports":[{"port":80}]}}
            {"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"files","namespace":"shop"},
             "spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}
            {"apiVersion":"v1","kind":"Pod","metadata":{"name":"one","namespace":"shop"},
             "spec":{"containers":[{"name":"web","image":"nginx"}]}}
            {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"web","namespace":"shop"},
             "spec":{"selector":{"matchLabels":{"app":"web"}},"template":{"metadata":{"labels":{"app":"web"}},
              "spec":{"containers":[{"name":"web","image":"nginx"}]}}}}
            {"apiVersion":"batch/v1","kind":"Job","metadata":{"name":"once","namespace":"shop"},
             "spec":{"template":{"spec":{"restartPolicy":"Never","containers":[{"name":"web","image":"nginx"}]}}}}
            {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition",
             "metadata":{"name":"boats.example.com"},
             "spec":{"group":"example.com","scope":"Namespaced","names":{"plural":"boats","kind":"Boat"},
              "conversion":{"strategy":"Webhook","webhook":{"conversionReviewVersions":["v1"],
               "clientConfig":{"service":{"namespace":"shop","name":"web"}}}},
              "versions":[{"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object",
               "properties":{"spec":{"type":"object","properties":{"length":{"type":"number"}}}}}}}]}}
            {"apiVersion":"example.com/v1","kind":"Boat","metadata":{"name":"anna","namespace":"shop"},
             "spec":{"length":12.50}}
            {"apiVersion":"admissionregistration.k8s.io/v1","kind":"ValidatingWebhookConfiguration",
             "metadata":{"name":"strict"},"webhooks":[{"name":"strict.example.com","sideEffects":"None",
              "admissionReviewVersions":["v1"],"clientConfig":{"service":{"namespace":"shop","name":"web"}},
              "rules":[{"apiGroups":["*"],"apiVersions":["*"],"operations":["*"],"resources":["boats"]}]}]}
            """;

    @RegisterExtension
    static final DavitExtension davit = DavitExtension.builder().build();

    private static InMemoryRun run;

    @BeforeAll
    static void takeBackup() {
        run = new InMemoryRun();
        KubernetesJson json = new KubernetesJson();
        try (KubernetesClient client =
                Connections.clientBuilder(davit.running().config("admin"), json).build()) {
            ClusterClient api = ClusterClient.of(client, Duration.ofMinutes(1));
            for (String object : OBJECTS_JSON.split("\n(?=\\{)")) {
                create(api, ObjectJson.parseNode(object));
            }
            run.commit(new BackupCapture(client, api)
                    .captureWithoutBackupRun(BackupFixtures.backupOf(BackupFixtures.clusterSource()), run, any -> {})
                    .metadata());
        }
    }

    private static void create(ClusterClient api, JsonNode object) {
        String version = object.path("apiVersion").asText();
        JsonNode namespace = object.path("metadata").path("namespace");
        String plural = switch (object.path("kind").asText()) {
            case "Boat" -> "boats";
            default -> object.path("kind").asText().toLowerCase(java.util.Locale.ROOT) + "s";
        };
        String url = (version.contains("/") ? "/apis/" : "/api/") + version
                + (namespace.isMissingNode() ? "" : "/namespaces/" + namespace.asText()) + "/" + plural;
        for (int attempt = 1; ; attempt++) {
            try {
                api.send("POST", url, "application/json", object, JsonNode.class);
                return;
            } catch (KubernetesClientException e) {
                // A new definition is served a moment later.
                if (e.getCode() != 404 || attempt == 100) {
                    throw e;
                }
            }
        }
    }

    @Test
    void verifiesAFullClusterBackup() {
        Verification verification = new BackupVerifier().verify(run);

        assertThat(verification.message()).endsWith("objects were restored unchanged");
        assertThat(verification.passed()).isTrue();
        assertThat(verification.comparedCount()).isEqualTo(run.entries().count());
    }

    @Test
    void invalidJsonFailsTheRunAndAnInvalidObjectIsReported() {
        InMemoryRun damaged = new InMemoryRun();
        damaged.commit(run.run().metadata());
        run.paths().filter(path -> path.contains("/shop")).forEach(path -> damaged.add(path, run.get(path)));
        String deployment = "objects/apps/v1/deployments/shop/web";
        damaged.put(
                deployment,
                new String(run.get(deployment), StandardCharsets.UTF_8)
                        .replace("\"containers\"", "\"kontainers\"")
                        .getBytes(StandardCharsets.UTF_8));
        damaged.put("objects/core/v1/secrets/shop/half", "{\"apiVersion\":\"v1\"".getBytes(StandardCharsets.UTF_8));

        Verification verification = new BackupVerifier().verify(damaged);

        assertThat(verification.passed()).isFalse();
        assertThat(verification.message()).contains("secrets/shop/half");

        damaged.put("objects/core/v1/secrets/shop/half", run.get("objects/core/v1/serviceaccounts/shop/web"));
        assertThat(new BackupVerifier().verify(damaged).message()).contains("deployments.apps/shop/web");
    }

    /** As Kubernetes stores them, in a dual-stack cluster with other ranges than the verifier's. */
    private static final String FOREIGN_OBJECTS = """
            networking.k8s.io/v1/servicecidrs/kubernetes {"kind":"ServiceCIDR","spec":{"cidrs":["10.96.0.0/12","fd00:10:96::/112"]}}
            core/v1/services/default/kubernetes {"kind":"Service","spec":{"clusterIP":"10.96.0.1","clusterIPs":["10.96.0.1"],
             "ipFamilies":["IPv4"],"ipFamilyPolicy":"SingleStack","ports":[{"name":"https","port":443,"targetPort":6443}]}}
            core/v1/services/shop/both {"kind":"Service","spec":{"type":"LoadBalancer","externalTrafficPolicy":"Local",
             "clusterIP":"fd00:10:96::5","clusterIPs":["fd00:10:96::5","10.96.0.5"],"ipFamilies":["IPv6","IPv4"],
             "ipFamilyPolicy":"RequireDualStack","healthCheckNodePort":20001,"ports":[{"port":80,"nodePort":20000}]}}
            core/v1/services/shop/headless {"kind":"Service","spec":{"clusterIP":"None","clusterIPs":["None"],
             "ipFamilies":["IPv6"],"ipFamilyPolicy":"SingleStack","selector":{"app":"web"}}}
            core/v1/pods/kube-system/etcd-first {"kind":"Pod","metadata":{"annotations":{"kubernetes.io/config.mirror":"abc"},
             "ownerReferences":[{"apiVersion":"v1","kind":"Node","name":"first","uid":"1","controller":true}]},
             "spec":{"nodeName":"first","containers":[{"name":"etcd","image":"etcd"}]}}
            core/v1/pods/shop/spread {"kind":"Pod","metadata":{"labels":{"app":"web","hash":"1"}},"spec":{
             "containers":[{"name":"web","image":"nginx"}],
             "topologySpreadConstraints":[{"maxSkew":1,"topologyKey":"zone","whenUnsatisfiable":"ScheduleAnyway",
              "matchLabelKeys":["hash"],"labelSelector":{"matchExpressions":[{"key":"hash","operator":"In","values":["1"]}]}}],
             "affinity":{"podAntiAffinity":{"preferredDuringSchedulingIgnoredDuringExecution":[{"weight":1,"podAffinityTerm":{
              "topologyKey":"zone","mismatchLabelKeys":["hash"],"labelSelector":{"matchExpressions":[
               {"key":"app","operator":"In","values":["web"]},{"key":"hash","operator":"NotIn","values":["1"]}]}}}]}}}}
            apps/v1/deployments/shop/old {"kind":"Deployment","spec":{"selector":{"matchLabels":{"app":"web"}},"template":{
             "metadata":{"creationTimestamp":null,"labels":{"app":"web"}},"spec":{"containers":[{"name":"web","image":"nginx"}]}}}}
            """;

    private static final String SCHEMA_VIOLATING_OBJECTS = """
            apiextensions.k8s.io/v1/customresourcedefinitions/pools.example.org {"kind":"CustomResourceDefinition","spec":{
             "group":"example.org","scope":"Namespaced","names":{"plural":"pools","kind":"Pool"},"versions":[{"name":"v1",
              "served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object",
               "properties":{"size":{"type":"integer","minimum":1}}}}}]}}
            example.org/v1/pools/shop/new {"kind":"Pool","size":1}
            example.org/v1/pools/shop/old {"kind":"Pool","size":0}
            example.org/v1/pools/shop/pruned {"kind":"Pool","size":1,"depth":2}
            example.org/v1/ships/shop/lost {"kind":"Ship"}
            """;

    /** @param objects for each its path and its JSON, without what the path says */
    private static InMemoryRun runOf(String objects) {
        InMemoryRun created = new InMemoryRun();
        for (String object : objects.split("\n(?=[a-z])", -1)) {
            String[] parts = object.split(" ", 2);
            ObjectPath path =
                    ObjectPath.parse(ObjectPath.ROOT_PREFIX + parts[0]).orElseThrow();
            ObjectNode json = (ObjectNode) ObjectJson.parseNode(parts[1]);
            json.put("apiVersion", path.apiVersion()).withObject("/metadata").put("name", path.name());
            created.add(path.path(), ObjectJson.write(json));
        }
        return created;
    }

    @Test
    void verifiesObjectsInAnotherVersionThanTheStoredOneWithoutTheirConversion() {
        Verification verification = new BackupVerifier().verify(runOf("""
                apiextensions.k8s.io/v1/customresourcedefinitions/pools.example.org {"kind":"CustomResourceDefinition","spec":{
                 "group":"example.org","scope":"Namespaced","names":{"plural":"pools","kind":"Pool"},
                 "conversion":{"strategy":"Webhook","webhook":{"conversionReviewVersions":["v1"],
                  "clientConfig":{"service":{"namespace":"shop","name":"web"}}}},
                 "versions":[
                  {"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object",
                   "properties":{"size":{"type":"integer"}}}}},
                  {"name":"v2","served":true,"storage":false,"schema":{"openAPIV3Schema":{"type":"object",
                   "properties":{"liters":{"type":"integer"}}}}}]}}
                example.org/v2/pools/shop/good {"kind":"Pool","liters":7}
                example.org/v2/pools/shop/pruned {"kind":"Pool","size":7}
                """));

        assertThat(verification.unrestorableObjects())
                .singleElement()
                .asString()
                .contains("shop/pruned");
    }

    @Test
    void ignoresServerPopulatedAndNetworkFields() {
        Verification verification = new BackupVerifier().verify(runOf(FOREIGN_OBJECTS));

        assertThat(verification.unrestorableObjects()).isEmpty();
        assertThat(verification.message()).isEqualTo("7 objects were restored unchanged");
    }

    @Test
    void reportsUnrestorableObjectsAndKeepsTheRunUsable(@TempDir Path directory) {
        InMemoryRun objects = runOf(SCHEMA_VIOLATING_OBJECTS);
        Verification verification = new BackupVerifier().verify(objects);

        assertThat(verification.passed()).isTrue();
        assertThat(verification.unrestorableCount()).isEqualTo(3);
        assertThat(verification.message()).startsWith("2 of 5 objects were restored unchanged; 3 cannot be recreated");
        assertThat(verification.unrestorableObjects())
                .map(each -> each.object() + ": " + each.cause())
                .satisfiesExactly(
                        old -> assertThat(old)
                                .startsWith("pools.example.org/shop/old")
                                .contains("greater than or equal to 1"),
                        pruned -> assertThat(pruned)
                                .isEqualTo("pools.example.org/shop/pruned: differs: depth (nothing, was 2)"),
                        lost -> assertThat(lost).startsWith("ships.example.org/shop/lost: not verified"));

        try (Repository repository = Repository.open(
                new FileBlobStore(directory),
                KeyEncryptionKey.of(KeyEncryptionKey.generateKeyBytes()),
                InstantSource.system())) {
            try (RunWriter writer = repository.beginRun(objects.id())) {
                writer.commit(objects.run().metadata());
            }
            repository.recordVerification(objects.id(), verification);
            assertThat(repository.findRun(objects.id()).orElseThrow().verification())
                    .contains(verification);
        }
    }

    @Test
    void failsVerificationOnFlippedBitInRepository(@TempDir Path directory) throws IOException {
        RunId id = new RunId("shop/nightly", "nightly-1");
        KeyEncryptionKey key = KeyEncryptionKey.of(KeyEncryptionKey.generateKeyBytes());
        try (Repository repository = Repository.open(new FileBlobStore(directory), key, InstantSource.system())) {
            try (RunWriter writer = repository.beginRun(id)) {
                run.paths().forEach(path -> writer.add(path, run.get(path)));
                writer.commit(run.run().metadata());
            }
            try (RunReader reader = repository.openRun(id)) {
                assertThat(new BackupVerifier().verify(reader).message()).endsWith("objects were restored unchanged");
            }
        }
        Path largest = largestFile(directory);
        byte[] bytes = Files.readAllBytes(largest);
        bytes[bytes.length / 2] ^= 1;
        Files.write(largest, bytes);

        try (Repository repository =
                        Repository.openExisting(new FileBlobStore(directory), key, InstantSource.system());
                RunReader reader = repository.openRun(id)) {
            Verification verification = new BackupVerifier().verify(reader);
            assertThat(verification.passed()).isFalse();
            assertThat(verification.message()).contains(largest.getFileName().toString());
        }
    }

    private static Path largestFile(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile)
                    .max(Comparator.comparing(file -> file.toFile().length()))
                    .orElseThrow();
        }
    }
}
