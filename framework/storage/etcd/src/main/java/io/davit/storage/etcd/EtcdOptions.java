package io.davit.storage.etcd;

import io.davit.storage.StoreException;
import io.davit.storage.etcd.connection.Members;
import io.davit.storage.etcd.connection.Tls;
import io.grpc.InsecureChannelCredentials;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The connection settings for etcd, named after kube-apiserver's flags.
 *
 * @param servers the URLs of members of one cluster, such as {@code https://10.0.0.1:2379}
 * @param caFile the CA bundle that verifies the servers; null for the JDK's trust store
 * @param certFile the client certificate; null for none
 * @param keyFile the private key of the client certificate
 * @param prefix the prefix of all keys
 */
public record EtcdOptions(
        List<URI> servers,
        @Nullable Path caFile,
        @Nullable Path certFile,
        @Nullable Path keyFile,
        String prefix) {

    public static final String DEFAULT_PREFIX = "/registry";

    private static final int DEFAULT_PORT = 2379;

    /**
     * @throws StoreException if the settings are inconsistent
     */
    public EtcdOptions {
        if (servers.isEmpty()) {
            throw new StoreException("--etcd-servers must be specified");
        }
        servers = servers.stream().map(EtcdOptions::normalizeServerUrl).toList();
        boolean secure = isSecure(servers.getFirst());
        if (servers.stream().anyMatch(server -> isSecure(server) != secure)) {
            throw new StoreException("--etcd-servers: must not mix http and https URLs");
        }
        if ((certFile == null) != (keyFile == null)) {
            throw new StoreException("--etcd-certfile and --etcd-keyfile must be specified together");
        }
        if (!secure && (caFile != null || certFile != null)) {
            throw new StoreException("--etcd-servers must use https URLs when certificates are specified");
        }
        prefix = "/" + trimSlashes(prefix);
        if (prefix.length() == 1) {
            throw new StoreException("--etcd-prefix must not be empty: the default is " + DEFAULT_PREFIX);
        }
    }

    /** Creates options with the default prefix and no TLS files. */
    public static EtcdOptions at(URI... servers) {
        return new EtcdOptions(List.of(servers), null, null, null, DEFAULT_PREFIX);
    }

    /**
     * Creates a client that connects to each server lazily.
     *
     * @throws StoreException if a certificate cannot be used
     */
    public Members connect() {
        return Members.at(
                servers,
                isSecure(servers.getFirst()) ? Tls.of(caFile, certFile, keyFile) : InsecureChannelCredentials.create());
    }

    private static boolean isSecure(URI server) {
        return "https".equals(server.getScheme());
    }

    private static URI normalizeServerUrl(URI server) {
        boolean http = "http".equals(server.getScheme()) || isSecure(server);
        boolean hasExtraParts = server.getRawUserInfo() != null
                || server.getRawQuery() != null
                || !trimSlashes(server.getRawPath() == null ? "" : server.getRawPath())
                        .isEmpty();
        if (!http || server.getHost() == null || hasExtraParts) {
            throw new StoreException(
                    "--etcd-servers: " + server + " is not a valid URL; expected one such as https://10.0.0.1:2379");
        }
        int port = server.getPort() == -1 ? DEFAULT_PORT : server.getPort();
        return URI.create(server.getScheme() + "://" + server.getHost() + ":" + port);
    }

    private static String trimSlashes(String path) {
        int start = 0;
        int end = path.length();
        while (start < end && path.charAt(start) == '/') {
            start++;
        }
        while (end > start && path.charAt(end - 1) == '/') {
            end--;
        }
        return path.substring(start, end);
    }
}
