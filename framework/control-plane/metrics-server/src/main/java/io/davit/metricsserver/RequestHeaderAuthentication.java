package io.davit.metricsserver;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.pki.Credential;
import io.davit.pki.Pem;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;

/**
 * The front proxy (request header) authentication settings that the API server publishes.
 *
 * @param allowedNames the allowed client certificate names; empty allows any
 */
record RequestHeaderAuthentication(List<X509Certificate> caCertificates, List<String> allowedNames) {

    private static final ObjectMapper OBJECT_MAPPER = new ObjectMapper();

    static RequestHeaderAuthentication load(KubernetesClient client) {
        ConfigMap published = client.configMaps()
                .inNamespace("kube-system")
                .withName("extension-apiserver-authentication")
                .require();
        Map<String, String> data = published.getData();
        try {
            return new RequestHeaderAuthentication(
                    Pem.certificates(data.getOrDefault("requestheader-client-ca-file", "")
                            .getBytes(StandardCharsets.US_ASCII)),
                    List.of(OBJECT_MAPPER.readValue(
                            data.getOrDefault("requestheader-allowed-names", "[]"), String[].class)));
        } catch (GeneralSecurityException | JsonProcessingException e) {
            throw new IllegalStateException(
                    "cannot read the ConfigMap kube-system/extension-apiserver-authentication: " + e.getMessage(), e);
        }
    }

    /** Returns whether a certificate that one of the CAs signed has an allowed name. */
    boolean isAllowed(X509Certificate certificate) {
        return allowedNames.isEmpty() || allowedNames.contains(Credential.owner(certificate));
    }
}
