package io.davit.app.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.admin.client.ClientConfig;
import io.davit.admin.client.RawApiClient;
import io.davit.cri.linux.NodeException;
import io.davit.kubelet.NodeIdentities;
import io.davit.pki.Credential;
import io.davit.pki.KeyRequest;
import io.davit.pki.Kubeconfig;
import io.davit.pki.Pem;
import io.davit.pki.Signer;
import io.davit.pki.SigningRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A node's client certificate, stored in the {@code kubeconfig} file in its directory. The private key never leaves the
 * machine.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/kubelet-tls-bootstrapping/">TLS
 *     bootstrapping</a>
 */
public final class NodeIdentity {

    private static final String CSR_PATH = "/apis/certificates.k8s.io/v1/certificatesigningrequests";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final int MAX_POLL_ATTEMPTS = 1_200;
    private static final Duration CERTIFICATE_LIFETIME = Duration.ofDays(365);
    private static final List<String> KEY_USAGES = List.of("digital signature", "key encipherment", "client auth");

    private final Path kubeconfigFile;
    private final String userName;

    public NodeIdentity(Path directory, String node) {
        this.kubeconfigFile = directory.resolve("kubeconfig");
        this.userName = NodeIdentities.userName(node);
    }

    /**
     * Returns the saved kubeconfig, or empty if the node has not joined under this name or its certificate has expired.
     */
    public Optional<Kubeconfig> load(Instant now) {
        if (!Files.exists(kubeconfigFile)) {
            return Optional.empty();
        }
        ClientConfig clientConfig = ClientConfig.read(kubeconfigFile);
        return Optional.ofNullable(clientConfig.credential())
                .filter(credential -> credential.owner().equals(userName)
                        && credential.certificate().getNotAfter().toInstant().isAfter(now))
                .map(credential -> new Kubeconfig(
                        clientConfig.server(), clientConfig.caCertificates().getFirst(), credential));
    }

    /** Reuses the saved certificate if it belongs to the same cluster, and otherwise requests a new one. */
    public Kubeconfig join(ClientConfig bootstrap, Instant now) throws InterruptedException {
        Optional<Credential> saved = findSavedCredential(bootstrap, now);
        return saved.isPresent() ? saveKubeconfig(bootstrap, saved.get()) : requestCertificate(bootstrap);
    }

    /** Joins the server in this process. Its CA signs directly, because a webhook or a policy could reject a CSR. */
    public Kubeconfig joinWithLocalSigner(ClientConfig cluster, Signer signer, Instant now) {
        return saveKubeconfig(cluster, findSavedCredential(cluster, now).orElseGet(() -> {
            KeyRequest key = KeyRequest.of(userName, List.of(NodeIdentities.NODES_GROUP));
            X509Certificate issued = signer.sign(
                    SigningRequest.fromPem(key.pem().getBytes(UTF_8)), KEY_USAGES, CERTIFICATE_LIFETIME, now);
            return key.with(Pem.certificates(List.of(issued)).getBytes(UTF_8));
        }));
    }

    private Optional<Credential> findSavedCredential(ClientConfig cluster, Instant now) {
        return load(now)
                .filter(kubeconfig -> cluster.caCertificates().contains(kubeconfig.authority()))
                .map(Kubeconfig::user);
    }

    /**
     * Requests a new certificate once 80% of the current one's lifetime has passed, and otherwise returns the current
     * one.
     */
    public Kubeconfig renewIfDue(Kubeconfig existing, Instant now) throws InterruptedException {
        Instant from = existing.user().certificate().getNotBefore().toInstant();
        Duration lifetime = Duration.between(
                from, existing.user().certificate().getNotAfter().toInstant());
        return now.isBefore(from.plus(lifetime.multipliedBy(4).dividedBy(5)))
                ? existing
                : requestCertificate(new ClientConfig(
                        existing.server(), List.of(existing.authority()), false, existing.user(), "", "default"));
    }

    private Kubeconfig requestCertificate(ClientConfig clientConfig) throws InterruptedException {
        KeyRequest key = KeyRequest.of(userName, List.of(NodeIdentities.NODES_GROUP));
        String name = "node-csr-" + UUID.randomUUID();
        ObjectNode request = NodeRbac.newObject("certificates.k8s.io/v1", "CertificateSigningRequest", name);
        ArrayNode usages = request.putObject("spec")
                .put("signerName", "kubernetes.io/kube-apiserver-client-kubelet")
                .put("request", Base64.getEncoder().encodeToString(key.pem().getBytes(UTF_8)))
                .putArray("usages");
        KEY_USAGES.forEach(usages::add);
        try (RawApiClient api = new RawApiClient(clientConfig)) {
            NodeRbac.requireSuccess(api.create(CSR_PATH, request));
            for (int i = 0; i < MAX_POLL_ATTEMPTS; i++) {
                String issued = NodeRbac.requireSuccess(api.get(CSR_PATH + "/" + name))
                        .path("status")
                        .path("certificate")
                        .asString("");
                if (!issued.isEmpty()) {
                    return saveKubeconfig(
                            clientConfig, key.with(Base64.getDecoder().decode(issued)));
                }
                Thread.sleep(POLL_INTERVAL);
            }
        }
        throw new NodeException("no certificate was issued within two minutes: see kubectl describe csr " + name);
    }

    private Kubeconfig saveKubeconfig(ClientConfig cluster, Credential credential) {
        Kubeconfig kubeconfig =
                new Kubeconfig(cluster.server(), cluster.caCertificates().getFirst(), credential);
        kubeconfig.writeTo(kubeconfigFile);
        return kubeconfig;
    }
}
