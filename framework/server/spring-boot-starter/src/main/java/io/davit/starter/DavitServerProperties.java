package io.davit.starter;

import io.davit.storage.compaction.CompactionSchedule;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Configuration properties for the embedded API server.
 *
 * @param enabled Whether to start the embedded API server.
 * @param address Address to listen on. The default only accepts local connections.
 * @param port Port to listen on. 0 picks a free one.
 * @param hostNames Additional host names and IP addresses for the serving certificate.
 * @param data Directory for objects and certificates, as with ./davit up --data. By default they are kept in memory and
 *     lost when the application stops.
 * @param kubeconfig File to write the administrator's kubeconfig to. By default it is not written.
 * @param tokenAuthFile Static token file, with one token,user,uid,"group1,group2" entry per line.
 * @param authenticationManager Authentication with one of the application's Spring Security beans.
 * @param keepHistory Minimum time for which previous revisions of objects are retained. Defaults to 48h on disk and in
 *     PostgreSQL, and to 5m in memory, in etcd and while the disk is full.
 * @param eventTtl Time for which Events are retained after their last write. 0 retains them forever.
 * @param maxObjectMemory Heap that all stored objects may take, or 0 for no limit. Defaults to a quarter of the maximum heap size.
 * @param maxNamespaceMemory Heap that the objects of one namespace may take, or 0 for no limit. Defaults to half of max-object-memory.
 * @param etcd Storage of the objects in etcd, which several replicas can share.
 * @param postgresql Storage of the objects in the PostgreSQL database of spring.datasource, which several replicas can share.
 * @param encryptionProviderConfig EncryptionConfiguration file for encryption at rest. It is reloaded when it changes.
 * @param sslBundle Name of the SSL bundle with the serving certificate. By default the server's own CA issues one.
 * @param oidc Authentication with the ID tokens of an OpenID Connect issuer.
 * @param audit Audit logging.
 */
@ConfigurationProperties("davit.server")
record DavitServerProperties(
        @DefaultValue("true") boolean enabled,
        @DefaultValue("127.0.0.1") String address,
        @DefaultValue("6443") int port,
        @DefaultValue List<String> hostNames,
        @Nullable Path data,
        @Nullable Path kubeconfig,
        @Nullable Path tokenAuthFile,
        @DefaultValue AuthenticationManager authenticationManager,
        @Nullable Duration keepHistory,
        @DefaultValue("1h") Duration eventTtl,
        @Nullable DataSize maxObjectMemory,
        @Nullable DataSize maxNamespaceMemory,
        @DefaultValue Etcd etcd,
        @DefaultValue Postgresql postgresql,
        @Nullable Path encryptionProviderConfig,
        @DefaultValue("") String sslBundle,
        @DefaultValue Oidc oidc,
        @DefaultValue Audit audit) {

    DavitServerProperties {
        require(
                !postgresql.enabled() || etcd.servers().isEmpty(),
                "postgresql.enabled and davit.server.etcd.servers are mutually exclusive");
        require(port >= 0 && port <= 65535, "port must be between 0 and 65535, not " + port);
        require(maxObjectMemory == null || !maxObjectMemory.isNegative(), "max-object-memory must not be negative");
        require(
                maxNamespaceMemory == null || !maxNamespaceMemory.isNegative(),
                "max-namespace-memory must not be negative");
        require(keepHistory == null || keepHistory.isPositive(), "keep-history must be positive, not " + keepHistory);
        require(
                !eventTtl.isNegative(),
                "event-ttl must be a positive duration, or 0 to disable expiry, not " + eventTtl);
    }

    /**
     * Users ask who changed something yesterday. The heap and etcd's quota are too small to keep that much, and on a
     * full disk, the history would block all writes until it expires.
     */
    static Duration defaultRetention(StateLocations.Engine engine, boolean isDiskFull) {
        return switch (engine) {
            case EMBEDDED, POSTGRESQL -> isDiskFull ? CompactionSchedule.DEFAULT_KEEP : Duration.ofHours(48);
            case MEMORY, ETCD -> CompactionSchedule.DEFAULT_KEEP;
        };
    }

    /**
     * Authentication with one of the application's Spring Security beans.
     *
     * @param beanName Name of the ReactiveAuthenticationManager bean that authenticates bearer tokens and HTTP Basic
     *     credentials. By default none is used.
     * @param prefix Prefix for the usernames and groups of the application's users, which keeps them apart from other users.
     */
    record AuthenticationManager(
            @Nullable String beanName, @DefaultValue("app:") String prefix) {}

    /**
     * Storage of the objects in etcd.
     *
     * @param servers URLs of the members of an etcd cluster. Needs io.davit:davit-storage-etcd.
     * @param prefix Prefix of all keys.
     * @param sslBundle Name of the SSL bundle with etcd's CA and the client certificate.
     */
    record Etcd(
            @DefaultValue List<URI> servers,
            @DefaultValue("/registry") String prefix,
            @DefaultValue("") String sslBundle) {

        Etcd {
            require(
                    sslBundle.isEmpty() || servers.stream().allMatch(url -> "https".equals(url.getScheme())),
                    "etcd.ssl-bundle needs https URLs in davit.server.etcd.servers");
        }
    }

    /**
     * Storage of the objects in PostgreSQL.
     *
     * @param enabled Whether to store the objects in the database of spring.datasource. Needs io.davit:davit-storage-postgresql.
     * @param schema Name of the store's schema, which is created unless it exists.
     * @param passphrase Passphrase that encrypts the Secrets, the CA's key and the other private keys in the database.
     */
    record Postgresql(
            @DefaultValue("false") boolean enabled,
            @DefaultValue("davit") String schema,
            @DefaultValue("") String passphrase) {

        @Override
        public String toString() {
            return "Postgresql[enabled=" + enabled + ", schema=" + schema + "]";
        }
    }

    /**
     * Authentication with the ID tokens of an OpenID Connect issuer.
     *
     * @param issuerUri URL of the issuer.
     * @param clientId Client ID that tokens must be issued for.
     * @param sslBundle Name of the SSL bundle with the issuer's CA. Defaults to the JVM's trust store.
     * @param usernameClaim JWT claim with the username.
     * @param usernamePrefix Prefix for usernames, or - for none.
     * @param groupsClaim JWT claim with the user's groups. By default users have none.
     * @param groupsPrefix Prefix for groups, which keeps them apart from those of Kubernetes, such as system:masters.
     * @param requiredClaims Claims and values that tokens must contain.
     */
    record Oidc(
            @DefaultValue("") String issuerUri,
            @DefaultValue("") String clientId,
            @DefaultValue("") String sslBundle,
            @DefaultValue("sub") String usernameClaim,
            @DefaultValue("oidc:") String usernamePrefix,
            @DefaultValue("") String groupsClaim,
            @DefaultValue("oidc:") String groupsPrefix,
            @DefaultValue Map<String, String> requiredClaims) {

        Oidc {
            require(
                    issuerUri.isEmpty() == clientId.isEmpty(),
                    "oidc.issuer-uri and davit.server.oidc.client-id must be set together");
        }
    }

    /**
     * Audit logging.
     *
     * @param policyFile File with the audit.k8s.io/v1 Policy that selects the requests to log.
     * @param logPath File to write the events to, or - for standard output.
     * @param maxSize Size at which the file is rotated.
     * @param maxBackups Number of rotated files to retain. 0 retains all.
     */
    record Audit(
            @Nullable Path policyFile,
            @Nullable Path logPath,
            @DefaultValue("100MB") DataSize maxSize,
            @DefaultValue("0") int maxBackups) {

        Audit {
            require(
                    (policyFile == null) == (logPath == null),
                    "audit.policy-file and davit.server.audit.log-path must be set together");
            require(maxSize.toMegabytes() >= 1, "audit.max-size must be at least 1MB, not " + maxSize);
            require(maxBackups >= 0, "audit.max-backups must not be negative, but is " + maxBackups);
        }
    }

    private static void require(boolean condition, String rule) {
        if (!condition) {
            throw new IllegalArgumentException("davit.server." + rule);
        }
    }
}
