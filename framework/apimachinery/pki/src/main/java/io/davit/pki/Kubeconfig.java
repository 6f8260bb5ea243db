package io.davit.pki;

import io.davit.model.file.PortableFiles;
import java.net.URI;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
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

    public Kubeconfig(URI server, X509Certificate authority, Credential user, String namespace) {
        this(server, authority, user, namespace, "");
    }

    /** Creates a kubeconfig for the namespace {@code default}. */
    public Kubeconfig(URI server, X509Certificate ca, Credential user) {
        this(server, ca, user, "default");
    }

    /** Returns the kubeconfig as YAML. */
    public String text() {
        return content().text();
    }

    /**
     * Writes the file, readable only by its owner. An existing kubeconfig with entries other than Davit's is never
     * replaced.
     *
     * @throws PkiException if the file has other entries, or cannot be written
     */
    public void writeTo(Path file) {
        content().writeTo(file);
    }

    private KubeconfigFile content() {
        return new KubeconfigFile(
                server, List.of(authority), tlsServerName, "", new KubeconfigFile.CertificateUser(user), namespace);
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
}
