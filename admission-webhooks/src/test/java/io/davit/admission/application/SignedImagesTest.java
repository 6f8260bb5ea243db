package io.davit.admission.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** Runs the guide's signature and mutation policies with real cosign, a real registry and Kubernetes' controllers. */
class SignedImagesTest extends KubernetesTestBase {

    private static final String UNTRUSTED_SIGNER_MESSAGE = "no valid signature by a trusted signer";
    private static final List<String> KEY_FLAGS = signingFlags("cosign.key");

    @SuppressWarnings("NullAway.Init") // The chart's values need its address, so values() starts it.
    private PrivateRegistry registry;

    private ObjectNode policy;

    @Override
    String chartValues() {
        try {
            registry = new PrivateRegistry(Files.createDirectory(workDir.resolve("registry")));
            return """
                    scan: {policyReports: true, interval: 5s}
                    policies: {reads: [{apiGroups: [""], resources: [configmaps], namespace: platform}]}
                    imageVerification: {registries: ["%s"], pullSecrets: [shared], podPullSecrets: true, caBundle: %s}
                    """.formatted(registry.host(), Json.quote(registry.readFile("tls.crt")));
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @BeforeAll
    void createSignaturePolicy() throws Exception {
        registry.runCommand("cosign generate-key-pair");
        registry.runCommand("cosign generate-key-pair --output-key-prefix=other");
        addPullSecret("shop", "own");
        policy = Examples.manifestFromGuide("image-signatures.md", "name: signed-images");
        policy.withArray("/spec/verifyImages/images").removeAll().add(registry.host() + "/shop/*");
        policy.withArray("/spec/verifyImages/publicKeys").add(registry.readFile("cosign.pub"));
        cluster.createOrFail(policy);
        awaitConditionReason(policy, "Active");
    }

    @AfterAll
    void stopRegistry() {
        registry.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Order(1)
    void admitsOnlyDigestsSignedByTrustedKey(boolean bundle) throws Exception {
        String signed = registry.pushSigned("shop/web", bundle, KEY_FLAGS);
        awaitPinned(pod(withoutDigest(signed)), signed);

        String moved = registry.push("shop/web");
        awaitDenial(pod(withoutDigest(moved)), "it has no signature (signed-images)");
        awaitPinned(pod(signed), signed);
        registry.copySignatures(signed, moved, bundle);
        awaitDenial(pod(moved), UNTRUSTED_SIGNER_MESSAGE);
        awaitDenial(pod(registry.pushSigned("shop/web", bundle, signingFlags("other.key"))), UNTRUSTED_SIGNER_MESSAGE);
        awaitDenial(pod(registry.host() + "/shop/missing"), "not found in the registry");
    }

    @ParameterizedTest
    @CsvSource({"false,1,false", "true,1,false", "true,2,false", "true,2,true"})
    @Order(2)
    void verifiesTheIdentityRootAndTimeOfAKeylessSignature(boolean bundle, int rekorVersion, boolean hashesEnvelopes)
            throws Exception {
        try (SigstoreMock trusted = new SigstoreMock();
                SigstoreMock other = new SigstoreMock()) {
            trusted.setHashesEnvelopes(hashesEnvelopes);
            String signed = registry.pushSigned("shop/keyless", bundle, trusted.cosignFlags(rekorVersion, workDir));
            trustKeylessIdentity(trusted, SigstoreMock.ISSUER, "subject", SigstoreMock.SUBJECT);
            awaitPinned(pod(withoutDigest(signed)), signed);
            awaitDenial(
                    pod(registry.pushSigned("shop/keyless", bundle, other.cosignFlags(rekorVersion, workDir))),
                    UNTRUSTED_SIGNER_MESSAGE);
            trusted.setReplayLastEntry(true);
            awaitDenial(
                    pod(registry.pushSigned("shop/keyless", bundle, trusted.cosignFlags(rekorVersion, workDir))),
                    UNTRUSTED_SIGNER_MESSAGE);
            trusted.setReplayLastEntry(false);
            trusted.setLogDelay(Duration.ofHours(1));
            awaitDenial(
                    pod(registry.pushSigned("shop/keyless", bundle, trusted.cosignFlags(rekorVersion, workDir))),
                    UNTRUSTED_SIGNER_MESSAGE);

            trustKeylessIdentity(trusted, "https://other.example.com", "subject", SigstoreMock.SUBJECT);
            awaitDenial(pod(signed), UNTRUSTED_SIGNER_MESSAGE);
            trustKeylessIdentity(trusted, SigstoreMock.ISSUER, "subjectRegExp", ".+@example\\.com");
            awaitPinned(pod(signed), signed);
            trustKeylessIdentity(trusted, SigstoreMock.ISSUER, "subjectRegExp", "ci@example");
            awaitDenial(pod(signed), UNTRUSTED_SIGNER_MESSAGE);
        }
    }

    @Test
    @Order(3)
    void fallsBackToPullSecretsInWebhookNamespace() throws Exception {
        String signed = registry.pushSigned("shop/shared", true, KEY_FLAGS);
        ObjectNode pod = pod(withoutDigest(signed));
        Meta.of(pod).namespace("default");
        awaitDenial(pod, "the registry denied access");
        addPullSecret(NAMESPACE, "shared");
        awaitPinned(pod, signed);
    }

    @Test
    @Order(4)
    void admitsPodsOfMutatedDeploymentWithImageDigests() throws Exception {
        String signed = registry.pushSigned("shop/cart", true, KEY_FLAGS);
        ObjectNode deployment = Examples.deployment("shop", "cart", withoutDigest(signed));
        cluster.createOrFail(
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: owners, namespace: platform}, data: {shop: blue}}");
        cluster.createOrFail(Examples.manifestFromGuide("webhook-service.md", "name: team-label"));
        awaitDenial(deployment, "(team-label)");
        ObjectNode mutation = Examples.manifestFromGuide("webhook-service.md", "name: team-of-namespace");
        cluster.createOrFail(mutation);
        awaitConditionReason(mutation, "Active");
        AdmissionTestCluster.await(
                "the Deployment", () -> cluster.create(deployment).isOk());

        var pods = cluster.client().pods().inNamespace("shop").withLabel("team", "blue");
        AdmissionTestCluster.await("its pods", () -> pods.list().getItems().size() == 3);
        Pod pod = pods.list().getItems().getFirst();
        assertThat(pod.getSpec().getContainers().getFirst().getImage()).isEqualTo(signed);
        assertThat(cluster.client()
                        .apps()
                        .replicaSets()
                        .inNamespace("shop")
                        .list()
                        .getItems())
                .hasSize(1);

        ObjectNode debug = pod(signed);
        Meta.of(debug).name(pod.getMetadata().getName() + "/ephemeralcontainers");
        assertThat(cluster.patch(debug, """
                {"spec": {"ephemeralContainers": [{"name": "debug", "image": "%s"}]}}""".formatted(registry.push("shop/debug")))
                        .message())
                .contains("(signed-images)");
        AdmissionTestCluster.await(
                "the scan",
                () -> replica.get("/actuator/prometheus").contains("policy=\"signed-images\",result=\"pass\""));

        cluster.createOrFail(
                Examples.policyExceptionYaml("legacy", "team-of-namespace", "shop", "legacy", "2999-01-01"));
        awaitDenial(Examples.deployment("shop", "legacy", signed), "(team-label)");
        cluster.delete(mutation);
        cluster.delete(Examples.manifestFromGuide("webhook-service.md", "name: team-label"));
    }

    @Test
    @Order(5)
    void rejectsAllImagesWhileWebhookIsDown() throws Exception {
        String signed = registry.pushSigned("shop/web", true, KEY_FLAGS);
        String unsigned = registry.push("shop/unsigned");
        // A new replica registers only the policies that are left.
        installation.stop(replica);
        replica = startReplica();
        awaitPinned(pod(withoutDigest(signed)), signed);

        installation.stop(replica);

        assertThat(List.of(pod(unsigned), pod(withoutDigest(signed)), Examples.deployment("shop", "web", unsigned)))
                .allSatisfy(each -> assertThat(cluster.dryRun(each).message()).contains("failed calling webhook"));
        ObjectNode own = pod(unsigned);
        Meta.of(own).namespace(NAMESPACE);
        assertThat(cluster.dryRun(own).message()).isEmpty();
        cluster.createOrFail("{apiVersion: v1, kind: ConfigMap, metadata: {name: unaffected, namespace: shop}}");

        replica = startReplica();

        awaitPinned(pod(withoutDigest(signed)), signed);
        awaitDenial(pod(unsigned), "it has no signature");
    }

    @Test
    @Order(6)
    void admitsOnlyCachedDigestsWhileRegistryIsDown() throws Exception {
        String signed = registry.pushSigned("shop/web", true, KEY_FLAGS);
        awaitPinned(pod(withoutDigest(signed)), signed);
        registry.close();
        awaitDenial(pod(withoutDigest(signed)), "the request to 127.0.0.1 failed");
        awaitPinned(pod(signed), signed);
    }

    @Test
    void theWebhooksTimeOutLaterThanAVerification() {
        assertThat(cluster.client()
                        .admissionRegistration()
                        .v1()
                        .validatingWebhookConfigurations()
                        .withName(WEBHOOK_CONFIGURATION_NAME)
                        .get()
                        .getWebhooks())
                .filteredOn(each -> each.getName().endsWith("policies.admission.davit.io"))
                .map(each -> each.getTimeoutSeconds())
                .containsOnly(10);
    }

    private void trustKeylessIdentity(SigstoreMock sigstore, String issuer, String field, String subject)
            throws GeneralSecurityException {
        ObjectNode patch = Json.object();
        patch.withObject("/spec/verifyImages/keyless")
                .put("trustedRoot", sigstore.trustedRoot())
                .putArray("identities")
                .addObject()
                .put("issuer", issuer)
                .put(field, subject);
        assertThat(cluster.patch(policy, Json.text(patch)).message()).isEmpty();
    }

    private void awaitPinned(ObjectNode pod, String image) {
        Await.atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            AdmissionTestCluster.Response response = cluster.dryRun(pod);
            assertThat(response.body().at("/spec/containers/0/image").asString(response.message()))
                    .isEqualTo(image);
        });
    }

    private void addPullSecret(String namespace, String name) throws IOException {
        cluster.createOrFail(registry.pullSecret(namespace, name));
    }

    private static List<String> signingFlags(String key) {
        return List.of("--use-signing-config=false", "--tlog-upload=false", "--key=" + key);
    }

    private static String withoutDigest(String image) {
        return image.substring(0, image.indexOf('@'));
    }

    private static ObjectNode pod(String image) {
        return AdmissionTestCluster.parseObject("""
                apiVersion: v1
                kind: Pod
                metadata: {name: web, namespace: shop}
                spec: {imagePullSecrets: [{name: own}], containers: [{name: web, image: "%s"}]}
                """.formatted(image));
    }
}
