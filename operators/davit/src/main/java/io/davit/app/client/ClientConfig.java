package io.davit.app.client;

import io.davit.apiserver.files.TextFiles;
import io.davit.apiserver.files.UnusableFileException;
import io.davit.apiserver.webhook.WebhookUsers;
import io.davit.kinds.codec.YamlBody;
import io.davit.pki.ClientTls;
import io.davit.pki.Credential;
import io.davit.pki.Pem;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * The server address and credentials from a kubeconfig's current context.
 *
 * <p>Certificates and tokens may be embedded or in files. Exec credential plugins are run only by {@link
 * #readAsKubectl} and {@link #renewing}.
 *
 * @param authorities the trusted CA certificates; empty for the JDK's trust store
 * @param insecure whether to skip server certificate verification
 * @param token the bearer token, or empty
 * @param namespace the context's namespace, or {@code default}
 * @see <a href="https://kubernetes.io/docs/concepts/configuration/organize-cluster-access-kubeconfig/">kubeconfig
 *     files</a>
 */
public record ClientConfig(
        URI server,
        List<X509Certificate> authorities,
        boolean insecure,
        @Nullable Credential credential,
        String token,
        String namespace) {

    private static final Duration RENEW_BEFORE = Duration.ofSeconds(10);

    private record Expiring(ClientConfig access, Instant expires) {}

    public ClientConfig {
        authorities = List.copyOf(authorities);
    }

    public SSLContext tls() {
        return insecure ? ClientTls.trustingAnybody(credential) : ClientTls.trusting(authorities, credential);
    }

    /**
     * @throws ClientException if the file is missing or its current context is incomplete
     */
    public static ClientConfig read(Path kubeconfig) {
        return new Reading(kubeconfig, parse(kubeconfig)).access(false).access();
    }

    /** Like {@link #read}, but also runs the kubeconfig's credential plugin once. For interactive commands. */
    public static ClientConfig readAsKubectl(Path kubeconfig) {
        return new Reading(kubeconfig, parse(kubeconfig)).access(true).access();
    }

    /**
     * Returns a supplier for long-running commands. It reads the file on first use, and again whenever the plugin's
     * credentials expire.
     */
    public static Supplier<ClientConfig> renewing(Path kubeconfig, Clock clock) {
        return new Supplier<>() {
            private @Nullable Expiring known;

            @Override
            public synchronized ClientConfig get() {
                if (known == null || clock.instant().plus(RENEW_BEFORE).isAfter(known.expires())) {
                    known = new Reading(kubeconfig, parse(kubeconfig)).access(true);
                }
                return known.access();
            }
        };
    }

    /**
     * Returns the in-cluster configuration for the pod's service account. The token is rotated, so call this for each
     * use.
     *
     * @throws ClientException if not running in a pod with a token
     */
    public static ClientConfig ofPod() {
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
     * Returns all users in a kubeconfig by name. The current context's user is also mapped to {@code *}, unless another
     * user has that name.
     *
     * @throws ClientException if the file is missing or a user entry is invalid
     */
    public static Map<String, WebhookUsers.User> users(Path kubeconfig) {
        return new Reading(kubeconfig, parse(kubeconfig)).users();
    }

    private static JsonNode parse(Path file) {
        try {
            String text = TextFiles.read("the kubeconfig", file);
            return YamlBody.read(text.getBytes(StandardCharsets.UTF_8)).root();
        } catch (UnusableFileException e) {
            String remedy = e.getCause() instanceof NoSuchFileException
                    ? ": create one with ./davit up, or specify one with --kubeconfig"
                    : "";
            throw new ClientException(e.getMessage() + remedy, e);
        } catch (YamlBody.InvalidYamlException e) {
            throw new ClientException("the kubeconfig " + file + " is not valid YAML: " + e.message(), e);
        }
    }

    private record Reading(Path file, JsonNode root) {

        Expiring access(boolean runsPlugin) {
            String name = root.path("current-context").asString("");
            if (name.isEmpty()) {
                throw problem("has no current-context");
            }
            JsonNode context = entry("contexts", "context", name);
            JsonNode cluster =
                    entry("clusters", "cluster", context.path("cluster").asString(""));
            JsonNode user = entry("users", "user", context.path("user").asString(""));
            // Ignoring these fields would act with more permissions than kubectl does.
            for (String field : List.of("as", "as-uid", "as-groups", "as-user-extra")) {
                if (!user.path(field).isEmpty()
                        || !user.path(field).asString("").isEmpty()) {
                    throw problem("uses impersonation (" + field + "), which is not supported");
                }
            }
            Instant expires = Instant.MAX;
            if (runsPlugin && user.hasNonNull("exec")) {
                CredentialPlugin.Answer answer = CredentialPlugin.run(user.path("exec"), cluster, file);
                user = answer.user();
                expires = answer.expires();
            }
            requireNoProgram(user);
            ClientConfig clientConfig = new ClientConfig(
                    server(cluster),
                    authorities(cluster),
                    cluster.path("insecure-skip-tls-verify").asBoolean(false),
                    credential(user),
                    token(user),
                    context.path("namespace").asString("default"));
            return new Expiring(clientConfig, expires);
        }

        private void requireNoProgram(JsonNode user) {
            if (user.has("exec") || user.has("auth-provider")) {
                throw problem(
                        "uses an exec credential plugin, which is not supported here: use a client certificate or a token");
            }
        }

        Map<String, WebhookUsers.User> users() {
            Map<String, WebhookUsers.User> users = new HashMap<>();
            for (JsonNode each : root.path("users")) {
                requireNoProgram(each.path("user"));
                users.put(each.path("name").asString(""), user(each.path("user")));
            }
            String name = root.path("current-context").asString("");
            WebhookUsers.User current =
                    users.get(entry("contexts", "context", name).path("user").asString(""));
            if (current != null) {
                users.putIfAbsent("*", current);
            }
            return users;
        }

        private WebhookUsers.User user(JsonNode user) {
            String token = token(user);
            String name = user.path("username").asString("");
            String password = user.path("password").asString("");
            String basic = name.isEmpty() && password.isEmpty()
                    ? ""
                    : "Basic "
                            + Base64.getEncoder()
                                    .encodeToString((name + ":" + password).getBytes(StandardCharsets.UTF_8));
            return new WebhookUsers.User(credential(user), token.isEmpty() ? basic : "Bearer " + token);
        }

        private JsonNode entry(String list, String member, String name) {
            for (JsonNode entry : root.path(list)) {
                if (entry.path("name").asString("").equals(name)) {
                    return entry.path(member);
                }
            }
            if (name.isEmpty()) {
                return MissingNode.getInstance();
            }
            throw problem("has no entry \"" + name + "\" in " + list);
        }

        private URI server(JsonNode cluster) {
            String server = cluster.path("server").asString("");
            try {
                URI uri = URI.create(server.endsWith("/") ? server.substring(0, server.length() - 1) : server);
                if (uri.getScheme() != null && uri.getHost() != null) {
                    return uri;
                }
            } catch (IllegalArgumentException e) {
                throw new ClientException("the kubeconfig " + file + " has an invalid server URL: " + server, e);
            }
            throw problem(server.isEmpty() ? "has no server URL" : "has an invalid server URL: " + server);
        }

        private List<X509Certificate> authorities(JsonNode cluster) {
            Optional<byte[]> pem = content(cluster, "certificate-authority");
            try {
                return pem.isEmpty() ? List.of() : Pem.certificates(pem.get());
            } catch (GeneralSecurityException e) {
                throw new ClientException(
                        "the CA certificate in the kubeconfig " + file + " cannot be used: " + e.getMessage(), e);
            }
        }

        private @Nullable Credential credential(JsonNode user) {
            Optional<byte[]> certificate = content(user, "client-certificate");
            Optional<byte[]> key = content(user, "client-key");
            if (certificate.isEmpty() || key.isEmpty()) {
                return null;
            }
            try {
                return Credential.fromPem(certificate.get(), key.get());
            } catch (GeneralSecurityException e) {
                throw new ClientException(
                        "the client certificate in the kubeconfig " + file + " cannot be used: " + e.getMessage(), e);
            }
        }

        private String token(JsonNode user) {
            String given = user.path("token").asString("");
            String tokenFile = user.path("tokenFile").asString("");
            return given.isEmpty() && !tokenFile.isEmpty() ? text(tokenFile).strip() : given;
        }

        /**
         * Returns the bytes embedded in the field {@code name-data}, or read from the file in the field {@code name}.
         */
        private Optional<byte[]> content(JsonNode of, String name) {
            String embedded = of.path(name + "-data").asString("");
            String path = of.path(name).asString("");
            try {
                return !embedded.isEmpty()
                        ? Optional.of(Base64.getMimeDecoder().decode(embedded))
                        : path.isEmpty()
                                ? Optional.empty()
                                : Optional.of(text(path).getBytes(StandardCharsets.UTF_8));
            } catch (IllegalArgumentException e) {
                throw new ClientException(
                        "the kubeconfig " + file + " has " + name + "-data that is not valid base64", e);
            }
        }

        /** Reads a file whose path is relative to the kubeconfig. */
        private String text(String path) {
            Path named = file.toAbsolutePath().resolveSibling(path);
            try {
                return TextFiles.read("the file", named);
            } catch (UnusableFileException e) {
                throw new ClientException(e.getMessage() + " (referenced by the kubeconfig " + file + ")", e);
            }
        }

        private ClientException problem(String what) {
            return new ClientException("the kubeconfig " + file + " " + what);
        }
    }
}
