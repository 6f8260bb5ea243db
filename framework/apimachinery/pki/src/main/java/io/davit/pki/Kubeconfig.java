package io.davit.pki;

import io.davit.model.file.PortableFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;

/**
 * A self-contained kubeconfig for one server and one user.
 *
 * @param server the API server's URL
 * @param authority the CA certificate
 * @param user the client certificate
 * @param namespace the default namespace
 * @param tlsServerName the name to request and verify instead of the URL's host; empty for none
 * @see <a href="https://kubernetes.io/docs/concepts/configuration/organize-cluster-access-kubeconfig/">kubeconfig
 *     files</a>
 */
public record Kubeconfig(
        URI server, X509Certificate authority, Credential user, String namespace, String tlsServerName) {

    private static final String ENTRY_NAME = "davit";

    public Kubeconfig(URI server, X509Certificate authority, Credential user, String namespace) {
        this(server, authority, user, namespace, "");
    }

    /** Creates a kubeconfig for the namespace {@code default}. */
    public Kubeconfig(URI server, X509Certificate ca, Credential user) {
        this(server, ca, user, "default");
    }

    /** Returns the kubeconfig as YAML. */
    public String text() {
        return """
                apiVersion: v1
                kind: Config
                clusters:
                - name: %1$s
                  cluster:
                    server: %2$s%8$s
                    certificate-authority-data: %3$s
                users:
                - name: %6$s
                  user:
                    client-certificate-data: %4$s
                    client-key-data: %5$s
                contexts:
                - name: %1$s
                  context:
                    cluster: %1$s
                    namespace: %7$s
                    user: %6$s
                current-context: %1$s
                """.formatted(
                        ENTRY_NAME,
                        server,
                        base64(Pem.certificates(List.of(authority))),
                        base64(user.certificatePem()),
                        base64(Pem.encodeClientKey(user.key())),
                        userEntryName(),
                        namespace,
                        tlsServerName.isEmpty() ? "" : "\n    tls-server-name: " + tlsServerName);
    }

    /** Returns the name of the user entry. */
    private String userEntryName() {
        String name = user.owner();
        return ENTRY_NAME + "-"
                + (name.equals(Keyring.ADMINISTRATOR) ? "admin" : name.replaceAll("[^A-Za-z0-9._@-]", "-"));
    }

    /**
     * Writes the file, readable only by its owner. An existing kubeconfig with entries other than Davit's is never
     * replaced.
     *
     * @throws PkiException if the file has other entries, or cannot be written
     */
    public void writeTo(Path file) {
        try {
            if (Files.exists(file)
                    && !isGeneratedByDavit(Files.readString(file, StandardCharsets.ISO_8859_1), userEntryName())) {
                throw new PkiException(
                        file + " has entries that Davit did not write: specify another file, or move this one");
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

    /** Returns the shell command that makes kubectl use the file. On Windows, it is a PowerShell command. */
    public static String export(Path file) {
        String path = file.toString();
        if (!PortableFiles.isPosix(file)) {
            return "$env:KUBECONFIG='" + path.replace("'", "''") + "'";
        }
        boolean plain = path.chars().allMatch(c -> Character.isLetterOrDigit(c) || "/._-+@:,".indexOf(c) >= 0);
        return "export KUBECONFIG=" + (plain ? path : "'" + path.replace("'", "'\\''") + "'");
    }

    /**
     * Returns whether all entries have Davit's names. Also true for an empty file and after kubectl has rewritten it.
     */
    private static boolean isGeneratedByDavit(String text, String user) {
        boolean onlyDavitEntries = true;
        boolean kubeconfig = text.isBlank();
        for (String line : text.lines().toList()) {
            String entry = line.strip();
            kubeconfig |= entry.equals("kind: Config");
            String item = entry.startsWith("- ") ? entry.substring(2).strip() : entry;
            if (item.startsWith("name:")) {
                String name = item.substring("name:".length()).strip();
                onlyDavitEntries &= name.equals(ENTRY_NAME) || name.equals(user);
            }
        }
        return onlyDavitEntries && kubeconfig;
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
