package io.davit.metrics;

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
 * Who may ask for others, as the API server publishes it.
 *
 * @param names that their certificates may have; none for any
 */
record FrontProxies(List<X509Certificate> authorities, List<String> names) {

    private static final ObjectMapper JSON = new ObjectMapper();

    static FrontProxies of(KubernetesClient client) {
        ConfigMap published = client.configMaps()
                .inNamespace("kube-system")
                .withName("extension-apiserver-authentication")
                .require();
        Map<String, String> data = published.getData();
        try {
            return new FrontProxies(
                    Pem.certificates(data.getOrDefault("requestheader-client-ca-file", "")
                            .getBytes(StandardCharsets.US_ASCII)),
                    List.of(JSON.readValue(data.getOrDefault("requestheader-allowed-names", "[]"), String[].class)));
        } catch (GeneralSecurityException | JsonProcessingException e) {
            throw new IllegalStateException(
                    "the ConfigMap kube-system/extension-apiserver-authentication cannot be read: " + e.getMessage(),
                    e);
        }
    }

    /** @param certificate of one of the authorities */
    boolean allow(X509Certificate certificate) {
        return names.isEmpty() || names.contains(Credential.owner(certificate));
    }
}
