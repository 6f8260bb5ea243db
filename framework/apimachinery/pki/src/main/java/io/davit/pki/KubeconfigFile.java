package io.davit.pki;

import io.davit.model.json.Json;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;

/**
 * The content of a kubeconfig that Davit writes: one server, one user and one context.
 *
 * @param authorities the CA certificates; empty for the client's trust store
 * @param tlsServerName the name to request and verify instead of the URL's host; empty for none
 * @param proxyUrl the proxy through which to reach the server; empty for none
 */
public record KubeconfigFile(
        URI server,
        List<X509Certificate> authorities,
        String tlsServerName,
        String proxyUrl,
        User user,
        String namespace) {

    private static final String ENTRY_NAME = "davit";
    private static final String USER_ENTRY_PREFIX = ENTRY_NAME + "-";

    /** A user with the credentials that prove the name. */
    public sealed interface User {
        String name();
    }

    /** A user with a client certificate. */
    public record CertificateUser(Credential credential) implements User {

        @Override
        public String name() {
            return credential.owner();
        }
    }

    /** A user with a bearer token. */
    public record TokenUser(String name, String token) implements User {

        @Override
        public String toString() {
            return "TokenUser[" + name + "]";
        }
    }

    /** Returns the kubeconfig as YAML. */
    public String text() {
        return """
                apiVersion: v1
                kind: Config
                clusters:
                - name: %1$s
                  cluster:
                    server: %2$s%3$s%4$s
                users:
                - name: %5$s
                  user:%6$s
                contexts:
                - name: %1$s
                  context:
                    cluster: %1$s
                    namespace: %7$s
                    user: %5$s
                current-context: %1$s
                """.formatted(
                        ENTRY_NAME,
                        server,
                        quotedField("tls-server-name", tlsServerName) + quotedField("proxy-url", proxyUrl),
                        field("certificate-authority-data", base64(Pem.certificates(authorities))),
                        userEntryName(),
                        credentialFields(),
                        Json.quote(namespace));
    }

    private String credentialFields() {
        return switch (user) {
            case CertificateUser(Credential credential) ->
                field("client-certificate-data", base64(credential.certificatePem()))
                        + field("client-key-data", base64(Pem.encodeClientKey(credential.key())));
            case TokenUser bearer -> field("token", bearer.token());
        };
    }

    private static String field(String name, String value) {
        return value.isEmpty() ? "" : "\n    " + name + ": " + value;
    }

    /** Without quotes, YAML reads a name such as {@code 2024} or {@code no} as a number or a boolean. */
    private static String quotedField(String name, String value) {
        return value.isEmpty() ? "" : field(name, Json.quote(value));
    }

    /** Names in other scripts get a suffix, or the file of one such user would pass for that of another. */
    private String userEntryName() {
        String name = user.name();
        String plain = name.equals(Keyring.ADMINISTRATOR) ? "admin" : name.replaceAll("[^A-Za-z0-9._@-]", "-");
        boolean ascii = StandardCharsets.US_ASCII.newEncoder().canEncode(name);
        return USER_ENTRY_PREFIX + plain + (ascii ? "" : "-" + Integer.toHexString(name.hashCode()));
    }

    /**
     * Writes the file, readable only by its owner. It replaces no file but the one that Davit wrote for the same user.
     *
     * @throws PkiException if the file has other entries, or cannot be written
     */
    public void writeTo(Path file) {
        try {
            if (Files.exists(file)) {
                requireReplaceable(file);
            }
            Path parent = file.toAbsolutePath().getParent();
            if (parent != null) {
                Files.createDirectories(parent);
            }
            PrivateFiles.replace(file, text());
        } catch (IOException e) {
            throw new PkiException("cannot write " + file + ": " + PrivateFiles.describe(e), e);
        }
    }

    /** Accepts an empty file, and one that kubectl has rewritten. */
    private void requireReplaceable(Path file) throws IOException {
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        List<String> lines = text.lines().map(String::strip).toList();
        List<String> users = lines.stream()
                .map(line -> line.startsWith("- ") ? line.substring(2).strip() : line)
                .filter(item -> item.startsWith("name:"))
                .map(item -> item.substring("name:".length()).strip())
                .filter(name -> !name.equals(ENTRY_NAME))
                .toList();
        if (!(text.isBlank() || lines.contains("kind: Config"))
                || !users.stream().allMatch(name -> name.startsWith(USER_ENTRY_PREFIX))) {
            throw new PkiException(
                    file + " has entries that Davit did not write: specify another file, or move this one");
        }
        for (String name : users) {
            if (!name.equals(userEntryName())) {
                throw new PkiException(
                        "%s has the credentials of %s, not those of %s: specify another file, or move this one"
                                .formatted(file, name.substring(USER_ENTRY_PREFIX.length()), user.name()));
            }
        }
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
