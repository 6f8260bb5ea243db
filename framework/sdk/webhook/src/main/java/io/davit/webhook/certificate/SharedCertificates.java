package io.davit.webhook.certificate;

import io.davit.pki.Credential;
import io.davit.pki.HostNames;
import io.davit.pki.PkiException;
import io.davit.pki.ServerIdentity;
import io.davit.webhook.registration.ClusterRoleOwnership;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Certificates that all replicas share in a Secret.
 *
 * <p>Rotation uses optimistic concurrency: the first replica to write the next step wins, and the others get a conflict
 * and reread the Secret.
 */
public final class SharedCertificates implements Certificates {

    private static final Logger LOG = LoggerFactory.getLogger(SharedCertificates.class);
    private static final int HTTP_CONFLICT = 409;

    private final KubernetesClient client;
    private final String namespace;
    private final String secretName;
    private final HostNames hosts;
    private final Duration rotationOverlap;
    private final Clock clock;
    private volatile @Nullable ServerIdentity identity;

    /**
     * @param secretName the name of the Secret and of the {@link ClusterRoleOwnership}
     * @param rotationOverlap the time within which a rotation step reaches every replica and API server
     */
    public SharedCertificates(
            KubernetesClient client,
            String namespace,
            String secretName,
            HostNames hosts,
            Duration rotationOverlap,
            Clock clock) {
        this.client = client;
        this.namespace = namespace;
        this.secretName = secretName;
        this.hosts = hosts;
        this.rotationOverlap = rotationOverlap;
        this.clock = clock;
    }

    @Override
    public Credential servingCertificate() {
        return currentIdentity().serving();
    }

    @Override
    public List<X509Certificate> caBundle() {
        return currentIdentity().authorities();
    }

    private ServerIdentity currentIdentity() {
        return Objects.requireNonNull(identity, "refresh() must be called first");
    }

    @Override
    public void refresh() {
        Secret secret =
                client.secrets().inNamespace(namespace).withName(secretName).get();
        ServerIdentity stored = readIdentity(secret);
        ServerIdentity next = nextIdentity(stored);
        if (next.equals(stored) || tryWriteSecret(secret, next)) {
            if (!next.equals(identity)) {
                identity = next;
            }
        } else {
            refresh();
        }
    }

    /** An emptied or deleted Secret is restored with the certificates that the API server already trusts. */
    private ServerIdentity nextIdentity(@Nullable ServerIdentity stored) {
        ServerIdentity existing = stored == null ? identity : stored;
        return existing == null
                ? ServerIdentity.create(secretName, hosts, clock)
                : existing.renewed(hosts, rotationOverlap, clock);
    }

    private @Nullable ServerIdentity readIdentity(@Nullable Secret secret) {
        if (secret == null || secret.getData() == null || secret.getData().isEmpty()) {
            return null;
        }
        try {
            Map<String, String> pemByKey = new HashMap<>();
            secret.getData()
                    .forEach((key, value) -> pemByKey.put(
                            key, new String(Base64.getDecoder().decode(value), StandardCharsets.US_ASCII)));
            return ServerIdentity.fromPem(pemByKey);
        } catch (PkiException | IllegalArgumentException e) {
            LOG.warn(
                    "Secret {}/{} has no usable certificate; issuing a new one: {}",
                    namespace,
                    secretName,
                    e.getMessage());
            return null;
        }
    }

    /** Writes the Secret, and returns false if another replica wrote it first. */
    private boolean tryWriteSecret(@Nullable Secret before, ServerIdentity next) {
        SecretBuilder secret = before == null
                ? new SecretBuilder()
                        .withNewMetadata()
                        .withNamespace(namespace)
                        .withName(secretName)
                        .endMetadata()
                : new SecretBuilder(before);
        Secret desired = secret.withData(null).withStringData(next.toPem()).build();
        try {
            if (before == null) {
                ClusterRoleOwnership.setAsOwner(client, secretName, desired);
                client.resource(desired).create();
            } else {
                client.resource(desired).update();
            }
            LOG.info("Updated the webhook certificates in Secret {}/{}: {}", namespace, secretName, next);
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() == HTTP_CONFLICT) {
                return false;
            }
            throw e;
        }
    }
}
