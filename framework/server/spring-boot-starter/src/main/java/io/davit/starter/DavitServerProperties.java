package io.davit.starter;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The API server inside the application.
 *
 * @param enabled Whether the application has an API server.
 * @param address Address to listen on. With the default, only this machine reaches the server.
 * @param port Port to listen on. 0 picks a free one.
 * @param hostNames Further names and addresses that clients know the server by, for its certificate.
 * @param data Directory that keeps objects and certificates, as ./davit up --data does. By default they are in memory, and gone when the
 *     application stops.
 * @param kubeconfig Where to write the administrator's kubeconfig. By default it is not written.
 * @param tokenAuthFile File of bearer tokens, a line each: token,user,uid,"group1,group2".
 * @param keepHistory How long the past of objects can be read, at least.
 * @param eventTtl How long Events stay after their last write. 0 is for ever.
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
        @DefaultValue("5m") Duration keepHistory,
        @DefaultValue("1h") Duration eventTtl) {

    DavitServerProperties {
        require(port >= 0 && port <= 65535, "port must be between 0 and 65535, not " + port);
        require(keepHistory.isPositive(), "keep-history must be longer than " + keepHistory);
        require(!eventTtl.isNegative(), "event-ttl must be a time, or 0 for ever, not " + eventTtl);
    }

    private static void require(boolean right, String rule) {
        if (!right) {
            throw new IllegalArgumentException("davit.server." + rule);
        }
    }
}
