package io.davit.app.server;

import io.davit.app.cli.CommandException;
import io.davit.app.network.HostNetwork;
import io.davit.assembly.HostAddress;
import io.davit.pki.HostNames;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The addresses at which a server is reachable.
 *
 * @param bindAddress the IP address to listen on
 * @param advertiseAddress the IP address that other machines use; empty for a loopback-only server
 * @param alternativeNames additional names and addresses, such as a load balancer's
 * @param controlPlaneEndpoint the URL that nodes use instead of the advertised address; null if there is none
 */
public record ServerAddresses(
        String bindAddress,
        String advertiseAddress,
        List<String> alternativeNames,
        @Nullable URI controlPlaneEndpoint) {

    public ServerAddresses(String bind, String advertised) {
        this(bind, advertised, List.of(), null);
    }

    public static final ServerAddresses LOOPBACK = new ServerAddresses("127.0.0.1", "");

    /**
     * Creates the addresses from the options of {@code davit up}.
     *
     * @param advertised null to use the bind address, or an address of this machine when binding to all interfaces
     */
    public static ServerAddresses of(String bind, @Nullable String advertised) {
        InetAddress listening = parseAddress("--bind-address", bind);
        if (advertised != null) {
            InetAddress address = parseAddress("--advertise-address", advertised);
            if (address.isAnyLocalAddress() || address.isLoopbackAddress()) {
                throw new CommandException(
                        "--advertise-address must be an address that other machines can use, not " + advertised);
            }
            return new ServerAddresses(bind, advertised);
        }
        if (listening.isLoopbackAddress()) {
            return new ServerAddresses(bind, "");
        }
        return new ServerAddresses(bind, listening.isAnyLocalAddress() ? detectHostAddress() : bind);
    }

    /** Returns a copy with additional names and addresses, such as a load balancer's. */
    public ServerAddresses withAlternativeNames(List<String> names) {
        for (String name : names) {
            HostNames host = HostNames.of(List.of(name));
            if (host.names().isEmpty() && host.addresses().isEmpty()) {
                throw new CommandException("--tls-san must be a host name or an IP address, not \"" + name + "\"");
            }
        }
        return new ServerAddresses(bindAddress, advertiseAddress, List.copyOf(names), controlPlaneEndpoint);
    }

    /** Returns a copy whose nodes connect to a host and an optional port, which the serving certificate then includes. */
    public ServerAddresses withEndpoint(String hostAndPort) {
        try {
            URI url = new URI("https://" + hostAndPort);
            if (url.getPort() != 0
                    && url.getPort() <= 65_535
                    && hostAndPort.equals(url.getHost() + (url.getPort() < 0 ? "" : ":" + url.getPort()))) {
                return new ServerAddresses(
                        bindAddress,
                        advertiseAddress,
                        Stream.concat(alternativeNames.stream(), Stream.of(url.getHost()))
                                .toList(),
                        url);
            }
        } catch (URISyntaxException e) {
            // reported below
        }
        throw new CommandException(
                "--control-plane-endpoint must be a host and an optional port, such as api.example.com:6443, not \""
                        + hostAndPort + "\"");
    }

    /** @param serverUrl the URL of this server */
    URI urlForNodes(URI serverUrl) {
        if (controlPlaneEndpoint == null) {
            return serverUrl;
        }
        return controlPlaneEndpoint.getPort() < 0
                ? URI.create(controlPlaneEndpoint + ":" + serverUrl.getPort())
                : controlPlaneEndpoint;
    }

    /** Returns whether only local clients can connect directly. Others may still connect through a proxy. */
    public boolean isLoopbackOnly() {
        return parseAddress("--bind-address", bindAddress).isLoopbackAddress();
    }

    /** Returns the subject alternative names for the serving certificate. */
    HostNames subjectAltNames() {
        return HostNames.of(Stream.concat(Stream.of(bindAddress, advertiseAddress), alternativeNames.stream())
                .filter(each -> !each.isEmpty())
                .toList());
    }

    private static InetAddress parseAddress(String option, String text) {
        try {
            return InetAddress.ofLiteral(text);
        } catch (IllegalArgumentException e) {
            throw new CommandException(
                    option + " must be an IP address, not \"" + text + "\"; use 0.0.0.0 for all interfaces", e);
        }
    }

    private static String detectHostAddress() {
        try {
            // On a node that runs containers, these interfaces carry the pod gateway address.
            return HostAddress.detect(HostNetwork::isClusterInterface);
        } catch (IOException e) {
            throw new CommandException(
                    "cannot determine this machine's address: specify it with --advertise-address", e);
        }
    }
}
