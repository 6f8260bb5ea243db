package io.davit.operator.runtime.connection;

import io.davit.model.x509.CertificateParser;
import io.davit.model.x509.PrivateKeyParser;
import io.davit.model.x509.SingleCertificateKeyManager;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import io.fabric8.kubernetes.client.utils.HttpClientUtils;
import io.fabric8.kubernetes.client.utils.Utils;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManager;
import org.jspecify.annotations.Nullable;

/** Presents a client certificate with any key that kubectl accepts. fabric8 loads only some encodings of RSA and EC keys. */
record ClientCertificateFactory(HttpClient.Factory delegate) implements HttpClient.Factory {

    static boolean appliesTo(Config config) {
        return (Utils.isNotNullOrEmpty(config.getClientCertData())
                        || Utils.isNotNullOrEmpty(config.getClientCertFile()))
                && (Utils.isNotNullOrEmpty(config.getClientKeyData())
                        || Utils.isNotNullOrEmpty(config.getClientKeyFile()))
                && Utils.isNullOrEmpty(config.getKeyStoreFile());
    }

    @Override
    public HttpClient.Builder newBuilder() {
        return delegate.newBuilder();
    }

    @Override
    public HttpClient.Builder newBuilder(Config config) {
        Config withoutKey = new ConfigBuilder(config).withAutoConfigure(false).build();
        withoutKey.setClientKeyData(null);
        withoutKey.setClientKeyFile(null);
        withoutKey.setTlsServerName(null);
        HttpClient.Builder builder = delegate.newBuilder(withoutKey);
        try {
            builder.sslContext(new KeyManager[] {keyManager(config)}, SSLUtils.trustManagers(config));
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw new KubernetesClientException("the client certificate cannot be used: " + e.getMessage(), e);
        }
        if (Utils.isNotNullOrEmpty(config.getTlsServerName())) {
            builder.tlsServerName(config.getTlsServerName()); // it may wrap the TLS context
        }
        // Unlike the copy, the original may refresh its token.
        HttpClientUtils.createApplicableInterceptors(config, delegate).forEach(builder::addOrReplaceInterceptor);
        builder.tag(config.getRequestConfig());
        return builder;
    }

    private static KeyManager keyManager(Config config) throws GeneralSecurityException, IOException {
        List<X509Certificate> chain =
                CertificateParser.parse(read(config.getClientCertData(), config.getClientCertFile()));
        if (chain.isEmpty()) {
            throw new GeneralSecurityException("no PEM certificate found");
        }
        return new SingleCertificateKeyManager(
                PrivateKeyParser.parse(read(config.getClientKeyData(), config.getClientKeyFile())), chain);
    }

    /** As in fabric8, the data is PEM that may be encoded in base64. */
    private static byte[] read(@Nullable String data, String file) throws IOException {
        if (data == null || data.isEmpty()) {
            return Files.readAllBytes(Path.of(file));
        }
        return data.contains("-----BEGIN")
                ? data.getBytes(StandardCharsets.UTF_8)
                : Base64.getMimeDecoder().decode(data);
    }
}
