package io.davit.dns;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SimpleResolver;

/** The upstream name servers for names outside the cluster, in order. */
record UpstreamServers(List<InetSocketAddress> servers) {

    static final UpstreamServers NONE = new UpstreamServers(List.of());

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** Returns the first usable response, or empty if no server gave one. */
    Optional<Message> forward(Record request) {
        for (InetSocketAddress server : servers) {
            SimpleResolver resolver = new SimpleResolver(server);
            resolver.setTimeout(TIMEOUT);
            try {
                Message response = resolver.send(Message.newQuery(request));
                if (response.getRcode() == Rcode.NOERROR || response.getRcode() == Rcode.NXDOMAIN) {
                    return Optional.of(response);
                }
            } catch (IOException e) {
                System.getLogger(UpstreamServers.class.getName())
                        .log(System.Logger.Level.DEBUG, server + " did not respond", e);
            }
        }
        return Optional.empty();
    }
}
