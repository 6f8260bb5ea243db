package io.davit.network.ingress;

import io.davit.model.x509.CertificateParser;
import io.davit.network.state.NetworkState;
import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressTLS;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The certificate that an Ingress serves for a host.
 *
 * @param secretKey null if there is none; the controller then serves its own untrusted certificate
 * @param problem empty if the certificate is valid for the host
 */
public record IngressCertificate(@Nullable Key secretKey, String problem) {

    private static final int SAN_TYPE_DNS_NAME = 2;

    /** Returns the TLS Secrets that an Ingress lists for a host. */
    public static List<Key> tlsSecretKeys(Ingress ingress, String host) {
        return ingress.getSpec().getTls().stream()
                .filter(each ->
                        each.getHosts().isEmpty() || each.getHosts().stream().anyMatch(name -> matchesHost(name, host)))
                .map(IngressTLS::getSecretName)
                .filter(Objects::nonNull)
                .map(name -> new Key(ingress.getMetadata().getNamespace(), name))
                .toList();
    }

    /** Finds the certificate for a host among all Ingresses, because one may provide it for another's host. */
    public static IngressCertificate of(
            String host, NetworkState network, Function<Key, Optional<Secret>> secretLookup) {
        Optional<Key> secret = network.ingresses().stream()
                .flatMap(each -> tlsSecretKeys(each, host).stream())
                .findFirst();
        return secret.map(key -> new IngressCertificate(key, findProblem(key, secretLookup, host)))
                .orElseGet(() -> new IngressCertificate(null, "no Ingress specifies a TLS Secret for " + host));
    }

    private static String findProblem(Key key, Function<Key, Optional<Secret>> secretLookup, String host) {
        try {
            return findProblem(key, secretLookup.apply(key).orElse(null), host);
        } catch (RuntimeException e) {
            // Users who can read Ingresses often cannot read Secrets.
            return "the Secret " + key + " cannot be read: " + e.getMessage();
        }
    }

    private static String findProblem(Key key, @Nullable Secret secret, String host) {
        if (secret == null) {
            return "there is no Secret " + key;
        }
        Map<String, String> data = Objects.requireNonNullElse(secret.getData(), Map.of());
        if (!data.containsKey("tls.crt") || !data.containsKey("tls.key")) {
            return "the Secret " + key + " lacks tls.crt or tls.key";
        }
        try {
            X509Certificate certificate =
                    CertificateParser.parse(Base64.getMimeDecoder().decode(data.get("tls.crt"))).stream()
                            .findFirst()
                            .orElseThrow(CertificateException::new);
            List<String> names = dnsNames(certificate);
            return names.stream().anyMatch(name -> matchesHost(name, host))
                    ? ""
                    : "the certificate in the Secret " + key + " is for " + String.join(", ", names);
        } catch (CertificateException | IllegalArgumentException e) {
            return "the Secret " + key + " holds no certificate in tls.crt";
        }
    }

    private static List<String> dnsNames(X509Certificate certificate) throws CertificateException {
        Collection<List<?>> names = certificate.getSubjectAlternativeNames();
        return names == null
                ? List.of()
                : names.stream()
                        .filter(name -> name.getFirst() instanceof Integer kind && kind == SAN_TYPE_DNS_NAME)
                        .map(name -> String.valueOf(name.get(1)))
                        .toList();
    }

    /** Returns whether a name matches the host, exactly or as a wildcard for its first label. */
    private static boolean matchesHost(String name, String host) {
        int dot = host.indexOf('.');
        return name.equalsIgnoreCase(host)
                || (name.startsWith("*.") && dot > 0 && name.substring(1).equalsIgnoreCase(host.substring(dot)));
    }
}
