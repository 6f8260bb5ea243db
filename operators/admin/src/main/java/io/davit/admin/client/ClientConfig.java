package io.davit.admin.client;

import io.davit.apiserver.files.TextFiles;
import io.davit.apiserver.files.UnusableFileException;
import io.davit.operator.runtime.kubeconfig.KubeconfigContext;
import io.davit.operator.runtime.kubeconfig.UserCredentials;
import io.davit.pki.ClientTls;
import io.davit.pki.Credential;
import io.davit.pki.Pem;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * A server's address and a user's credentials at one time. Those from a kubeconfig can be {@linkplain #withRefreshedCredentials
 * refreshed}.
 *
 * @param caCertificates the trusted CA certificates; empty for the JDK's trust store
 * @param insecure whether to skip server certificate verification
 * @param token the bearer token, or empty
 * @param namespace the context's namespace, or {@code default}
 * @param kubeconfigSource null unless the configuration is from a kubeconfig
 */
public record ClientConfig(
        URI server,
        List<X509Certificate> caCertificates,
        boolean insecure,
        @Nullable Credential credential,
        String token,
        String namespace,
        @Nullable KubeconfigSource kubeconfigSource) {

    /** A kubeconfig's context, and the credentials that were taken from it. */
    public record KubeconfigSource(KubeconfigContext context, UserCredentials credentials) {}

    public ClientConfig {
        caCertificates = List.copyOf(caCertificates);
    }

    public ClientConfig(
            URI server,
            List<X509Certificate> caCertificates,
            boolean insecure,
            @Nullable Credential credential,
            String token,
            String namespace) {
        this(server, caCertificates, insecure, credential, token, namespace, null);
    }

    /**
     * Reads the current context of a file that a server or a node uses. Runs no credential plugin.
     *
     * @throws ClientException if the file is missing, is incomplete, or has a credential plugin or impersonation
     */
    public static ClientConfig read(Path kubeconfig) {
        return Kubeconfigs.loadForServer(kubeconfig);
    }

    /** Reads the current context of a user's file, and runs its credential plugin. */
    public static ClientConfig readUserKubeconfig(Path kubeconfig) {
        return Kubeconfigs.loadForUser(List.of(kubeconfig), null, "", Clock.systemUTC());
    }

    /**
     * Returns the in-cluster configuration for the pod's service account. The token is rotated, so call this for each
     * use.
     *
     * @throws ClientException if not running in a pod with a token
     */
    public static ClientConfig inCluster() {
        String host = System.getenv("KUBERNETES_SERVICE_HOST");
        if (host == null) {
            throw new ClientException("not running in a pod: KUBERNETES_SERVICE_HOST is not set");
        }
        String port = System.getenv().getOrDefault("KUBERNETES_SERVICE_PORT", "443");
        Path account = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");
        Function<String, String> file = name -> TextFiles.read("the service account file", account.resolve(name))
                .strip();
        try {
            return new ClientConfig(
                    URI.create("https://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port),
                    Pem.certificates(file.apply("ca.crt").getBytes(StandardCharsets.US_ASCII)),
                    false,
                    null,
                    file.apply("token"),
                    file.apply("namespace"));
        } catch (GeneralSecurityException | UnusableFileException e) {
            throw new ClientException("cannot load the pod's service account credentials: " + e.getMessage(), e);
        }
    }

    /**
     * Returns the configuration with the kubeconfig's current credentials, or this one if they have not changed. May
     * run the credential plugin.
     */
    public ClientConfig withRefreshedCredentials() {
        if (kubeconfigSource == null) {
            return this;
        }
        UserCredentials currentCredentials = Kubeconfigs.translateErrors(kubeconfigSource.context()::credentials);
        return currentCredentials.equals(kubeconfigSource.credentials())
                ? this
                : new ClientConfig(
                        server,
                        caCertificates,
                        insecure,
                        Kubeconfigs.parseClientCertificate(
                                currentCredentials, kubeconfigSource.context().user()),
                        currentCredentials.token(),
                        namespace,
                        new KubeconfigSource(kubeconfigSource.context(), currentCredentials));
    }

    /** Returns the same server with a bearer token as the only credential. */
    public ClientConfig withToken(String bearerToken) {
        KubeconfigContext context =
                kubeconfigSource == null ? null : kubeconfigSource.context().withToken(bearerToken);
        return new ClientConfig(
                server,
                caCertificates,
                insecure,
                null,
                bearerToken,
                namespace,
                context == null ? null : new KubeconfigSource(context, context.credentials()));
    }

    /** Reports a 401 response, so that {@link #withRefreshedCredentials} obtains new credentials. Does not block. */
    public void onUnauthorized() {
        if (kubeconfigSource != null) {
            kubeconfigSource.context().onUnauthorized(kubeconfigSource.credentials());
        }
    }

    /** Returns the headers that authenticate a request and name the identity to impersonate. */
    public Map<String, List<String>> headers() {
        if (kubeconfigSource != null) {
            return kubeconfigSource.context().headers(kubeconfigSource.credentials());
        }
        return token.isEmpty() ? Map.of() : Map.of("Authorization", List.of("Bearer " + token));
    }

    public boolean impersonates() {
        return kubeconfigSource != null
                && !kubeconfigSource.context().impersonation().isEmpty();
    }

    /** Returns the kubeconfig's {@code proxy-url}, or null. */
    public @Nullable URI proxyUrl() {
        return kubeconfigSource == null
                ? null
                : kubeconfigSource.context().cluster().proxy();
    }

    /** Returns the kubeconfig's {@code tls-server-name}, or an empty string. */
    public String tlsServerName() {
        return kubeconfigSource == null
                ? ""
                : kubeconfigSource.context().cluster().serverName();
    }

    /** Returns a context with the CAs and the client certificate, but without the {@link #tlsServerName}. */
    public SSLContext sslContext() {
        return insecure ? ClientTls.trustingAnybody(credential) : ClientTls.trusting(caCertificates, credential);
    }

    /** Returns the configuration for fabric8's client. */
    public Config toFabric8Config() {
        if (kubeconfigSource != null) {
            return Kubeconfigs.translateErrors(() -> kubeconfigSource.context().toFabric8Config(_ -> {}));
        }
        Config config = toFabric8ConfigWithoutHeaders();
        if (!token.isEmpty()) {
            config.setOauthToken(token);
        }
        return config;
    }

    /** Returns a configuration for fabric8's client that adds none of the {@link #headers}. */
    Config toFabric8ConfigWithoutHeaders() {
        ConfigBuilder builder = new ConfigBuilder(Config.empty())
                .withMasterUrl(server.toString())
                .withTrustCerts(insecure)
                .withDisableHostnameVerification(insecure);
        if (!caCertificates.isEmpty()) {
            builder.withCaCertData(encodeBase64(Pem.certificates(caCertificates)));
        }
        if (credential != null) {
            builder.withClientCertData(encodeBase64(credential.certificatePem()))
                    .withClientKeyData(encodeBase64(credential.keyPem()))
                    .withClientKeyAlgo(credential.key().getAlgorithm());
        }
        Config config = builder.build();
        if (kubeconfigSource != null) {
            kubeconfigSource.context().cluster().applyServerNameAndProxy(config);
        }
        return config;
    }

    private static String encodeBase64(String pem) {
        return Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public String toString() {
        return "ClientConfig[" + server + "]";
    }
}
