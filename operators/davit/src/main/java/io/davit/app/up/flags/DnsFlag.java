package io.davit.app.up.flags;

import io.davit.app.cli.CommandException;
import io.davit.app.help.OptionGroup;
import io.davit.app.help.OptionGroup.Heading;
import io.davit.dns.ClusterDns;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code davit up} option for cluster DNS. */
@OptionGroup(Heading.NODES)
public final class DnsFlag {

    @Option(
            names = "--dns-port",
            paramLabel = "PORT",
            description = "Serves cluster DNS on this loopback port, as CoreDNS does in a cluster; 0 picks"
                    + " a free one (default: no DNS).")
    private @Nullable Integer port;

    /** Binds the port immediately, because a port conflict found later would stop all controllers. */
    public Optional<ClusterDns> open() {
        if (port == null) {
            return Optional.empty();
        }
        if (port < 0 || port > 65535) {
            throw new CommandException("--dns-port must be between 0 and 65535, not " + port);
        }
        try {
            return Optional.of(ClusterDns.open(port));
        } catch (IOException e) {
            throw new CommandException(
                    "cannot listen on port " + port + ": " + e.getMessage() + "; choose another with --dns-port", e);
        }
    }
}
