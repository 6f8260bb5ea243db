package io.davit.controllers.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.controllers.ControlPlane;
import io.davit.pki.Pem;
import io.davit.pki.SigningRequest;
import io.davit.test.DavitExtension;
import io.davit.test.RunningDavit;
import io.fabric8.kubernetes.api.model.authentication.SelfSubjectReview;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestBuilder;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestCondition;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestConditionBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class CertificatesTest {

    private static final List<String> KUBELET_USAGES = List.of("digital signature", "client auth");

    @RegisterExtension
    static final DavitExtension DAVIT =
            DavitExtension.builder().user("jane", "bootstrappers").build();

    private static RunningDavit davit;
    private static KubernetesClient client;
    private static KeyPair keyPair;
    private static ControlPlane controllers;

    @BeforeAll
    static void start(RunningDavit running) throws Exception {
        davit = running;
        client = running.client();
        keyPair = KeyPairGenerator.getInstance("EC").generateKeyPair();
        controllers = ControlPlane.start(
                running.config("admin"),
                CsrSigningController.withSigner(
                        running.signer(),
                        List.of(
                                new CsrApprovingController(),
                                new CsrSigningController(null),
                                new CsrCleanerController())));
    }

    @AfterAll
    static void stop() {
        controllers.close();
    }

    @Test
    void issuesUsableClientCertificateForApprovedCsr() throws Exception {
        CertificateSigningRequest request = createCsr(
                client, "mary", "CN=mary,O=devs", SignerRules.API_SERVER_CLIENT_SIGNER, List.of("client auth"));
        approve("mary");

        String certificate = awaitCsr(request, Csrs::isIssued).getStatus().getCertificate();

        Config config = new ConfigBuilder(davit.config("admin"))
                .withOauthToken(null)
                .withClientCertData(certificate)
                .withClientKeyData(Base64.getEncoder()
                        .encodeToString(("-----BEGIN PRIVATE KEY-----\n"
                                        + Base64.getMimeEncoder()
                                                .encodeToString(
                                                        keyPair.getPrivate().getEncoded())
                                        + "\n-----END PRIVATE KEY-----\n")
                                .getBytes(StandardCharsets.US_ASCII)))
                .withClientKeyAlgo("EC")
                .build();
        try (KubernetesClient mary =
                new KubernetesClientBuilder().withConfig(config).build()) {
            SelfSubjectReview review = mary.resource(new SelfSubjectReview()).create();
            assertThat(review.getStatus().getUserInfo().getUsername()).isEqualTo("mary");
            assertThat(review.getStatus().getUserInfo().getGroups()).contains("devs");
        }
    }

    @Test
    void approvesKubeletCsrsOnlyForAuthorizedUsers() throws Exception {
        client.resource(new ClusterRoleBuilder()
                        .withNewMetadata()
                        .withName("ask")
                        .endMetadata()
                        .addNewRule()
                        .withApiGroups("certificates.k8s.io")
                        .withResources("certificatesigningrequests")
                        .withVerbs("create")
                        .endRule()
                        .build())
                .create();
        client.resource(new ClusterRoleBindingBuilder()
                        .withNewMetadata()
                        .withName("ask")
                        .endMetadata()
                        .withNewRoleRef("rbac.authorization.k8s.io", "ClusterRole", "ask")
                        .addNewSubject("rbac.authorization.k8s.io", "Group", "bootstrappers", null)
                        .build())
                .create();
        String node = "CN=system:node:one,O=system:nodes";
        CertificateSigningRequest janes =
                createCsr(davit.client("jane"), "janes", node, SignerRules.KUBELET_CLIENT_SIGNER, KUBELET_USAGES);
        CertificateSigningRequest admins =
                createCsr(client, "admins", node, SignerRules.KUBELET_CLIENT_SIGNER, KUBELET_USAGES);

        CertificateSigningRequestCondition approved =
                Csrs.conditions(awaitCsr(admins, Csrs::isIssued)).getFirst();

        assertThat(approved.getReason()).isEqualTo("AutoApproved");
        assertThat(approved.getMessage())
                .isEqualTo("Auto approving kubelet client certificate after SubjectAccessReview.");
        assertThat(Csrs.conditions(client.resource(janes).get())).isEmpty();
    }

    @Test
    void failsACsrThatViolatesSignerRules() throws Exception {
        CertificateSigningRequest request =
                createCsr(client, "serving", "CN=one", SignerRules.KUBELET_SERVING_SIGNER, List.of("server auth"));
        approve("serving");

        CertificateSigningRequest failed = awaitCsr(
                request,
                each -> Csrs.findTrueCondition(each, Csrs.FAILED_CONDITION).isPresent());

        assertThat(Csrs.findTrueCondition(failed, Csrs.FAILED_CONDITION)).hasValueSatisfying(condition -> {
            assertThat(condition.getReason()).isEqualTo("SignerValidationFailure");
            assertThat(condition.getMessage()).isEqualTo("subject organization is not system:nodes");
        });
    }

    @Test
    void approvalRequiresPermissionForTheSigner() throws Exception {
        client.resource(new ClusterRoleBuilder()
                        .withNewMetadata()
                        .withName("approve")
                        .endMetadata()
                        .addNewRule()
                        .withApiGroups("certificates.k8s.io")
                        .withResources("certificatesigningrequests", "certificatesigningrequests/approval")
                        .withVerbs("get", "update")
                        .endRule()
                        .addNewRule()
                        .withApiGroups("certificates.k8s.io")
                        .withResources("signers")
                        .withResourceNames("example.com/*")
                        .withVerbs("approve")
                        .endRule()
                        .build())
                .create();
        client.resource(new ClusterRoleBindingBuilder()
                        .withNewMetadata()
                        .withName("approve")
                        .endMetadata()
                        .withNewRoleRef("rbac.authorization.k8s.io", "ClusterRole", "approve")
                        .addNewSubject("rbac.authorization.k8s.io", "User", "jane", null)
                        .build())
                .create();
        createCsr(client, "ours", "CN=one", "example.com/ours", List.of("client auth"));
        createCsr(client, "theirs", "CN=one", SignerRules.API_SERVER_CLIENT_SIGNER, List.of("client auth"));

        approve(davit.client("jane"), "ours");

        assertThatThrownBy(() -> approve(davit.client("jane"), "theirs"))
                .isInstanceOf(KubernetesClientException.class)
                .hasMessageContaining("user not permitted to approve requests with signerName"
                        + " \"kubernetes.io/kube-apiserver-client\"");
    }

    @Test
    void deletesExpiredCsrs() throws Exception {
        Instant created = Instant.parse("2026-03-01T12:00:00Z");
        CertificateSigningRequest pendingCsr = new CertificateSigningRequestBuilder()
                .withNewMetadata()
                .withCreationTimestamp(created.toString())
                .endMetadata()
                .build();

        assertThat(CsrCleanerController.deletionTime(pendingCsr)).contains(created.plus(Duration.ofDays(1)));
        assertThat(CsrCleanerController.deletionTime(withCondition(pendingCsr, "Denied", "")))
                .contains(created.plus(Duration.ofHours(3)));
        assertThat(CsrCleanerController.deletionTime(withCondition(pendingCsr, "Approved", "")))
                .isEmpty();
        String old = Pem.certificates(List.of(davit.signer()
                .sign(
                        SigningRequest.fromPem(csrPem("CN=one")),
                        List.of("client auth"),
                        Duration.ofMinutes(10),
                        created)));
        assertThat(CsrCleanerController.deletionTime(withCondition(pendingCsr, "Approved", old)))
                .contains(created.plus(Duration.ofMinutes(10)));
    }

    private static CertificateSigningRequest withCondition(
            CertificateSigningRequest pendingCsr, String type, String certificate) {
        String at = Instant.parse(pendingCsr.getMetadata().getCreationTimestamp())
                .plus(Duration.ofHours(2))
                .toString();
        return new CertificateSigningRequestBuilder(pendingCsr)
                .withNewStatus()
                .withCertificate(
                        certificate.isEmpty()
                                ? null
                                : Base64.getEncoder().encodeToString(certificate.getBytes(StandardCharsets.US_ASCII)))
                .addNewCondition()
                .withType(type)
                .withStatus("True")
                .withLastUpdateTime(at)
                .endCondition()
                .endStatus()
                .build();
    }

    private static CertificateSigningRequest createCsr(
            KubernetesClient userClient, String name, String subject, String signer, List<String> usages)
            throws Exception {
        return userClient
                .resource(new CertificateSigningRequestBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .endMetadata()
                        .withNewSpec()
                        .withRequest(Base64.getEncoder().encodeToString(csrPem(subject)))
                        .withSignerName(signer)
                        .withUsages(usages)
                        .endSpec()
                        .build())
                .create();
    }

    private static byte[] csrPem(String subject) throws IOException, OperatorCreationException {
        byte[] der = new JcaPKCS10CertificationRequestBuilder(new X500Name(subject), keyPair.getPublic())
                .build(new JcaContentSignerBuilder("SHA256withECDSA").build(keyPair.getPrivate()))
                .getEncoded();
        return ("-----BEGIN CERTIFICATE REQUEST-----\n"
                        + Base64.getMimeEncoder().encodeToString(der)
                        + "\n-----END CERTIFICATE REQUEST-----\n")
                .getBytes(StandardCharsets.US_ASCII);
    }

    private static void approve(String name) {
        approve(client, name);
    }

    private static void approve(KubernetesClient userClient, String name) {
        userClient
                .certificates()
                .v1()
                .certificateSigningRequests()
                .withName(name)
                .approve(new CertificateSigningRequestConditionBuilder()
                        .withType("Approved")
                        .withStatus("True")
                        .build());
    }

    private static CertificateSigningRequest awaitCsr(
            CertificateSigningRequest request, Predicate<CertificateSigningRequest> done) {
        return client.resource(request).waitUntilCondition(done, 30, TimeUnit.SECONDS);
    }
}
