package io.davit.starter;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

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
 * @param keepHistory Minimum time for which previous revisions of objects are retained.
 * @param eventTtl Time for which Events are retained after their last write. 0 retains them forever.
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
        @DefaultValue("5m") Duration keepHistory,
        @DefaultValue("1h") Duration eventTtl) {

    DavitServerProperties {
        require(port >= 0 && port <= 65535, "port must be between 0 and 65535, not " + port);
        require(keepHistory.isPositive(), "keep-history must be positive, not " + keepHistory);
        require(
                !eventTtl.isNegative(),
                "event-ttl must be a positive duration, or 0 to disable expiry, not " + eventTtl);
    }

    /**
     * Authentication with one of the application's Spring Security beans.
     *
     * @param beanName Name of the ReactiveAuthenticationManager bean that authenticates bearer tokens and HTTP Basic
     *     credentials. By default none is used.
     * @param prefix Prefix for the usernames and groups that the bean returns, which keeps them apart from those of
     *     Kubernetes, such as system:masters.
     */
    record AuthenticationManager(
            @Nullable String beanName, @DefaultValue("app:") String prefix) {}

    private static void require(boolean condition, String rule) {
        if (!condition) {
            throw new IllegalArgumentException("davit.server." + rule);
        }
    }
}
