package io.davit.app.server;

import io.davit.app.cli.Problem;
import io.davit.pki.HostNames;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Who can reach a server.
 *
 * @param bind the IP address to listen on
 * @param advertised the one that other machines use; empty when none reaches it
 * @param others names and addresses of what is in front of it, such as a load balancer
 */
public record Reach(String bind, String advertised, List<String> others) {

    public Reach(String bind, String advertised) {
        this(bind, advertised, List.of());
    }

    public static final Reach THIS_MACHINE = new Reach("127.0.0.1", "");

    /**
     * As the options of {@code davit up} say.
     *
     * @param advertised null for the address to listen on, or one of this machine when that is all
     */
    public static Reach of(String bind, @Nullable String advertised) {
        InetAddress listening = address("--bind-address", bind);
        if (advertised != null) {
            InetAddress told = address("--advertise-address", advertised);
            if (told.isAnyLocalAddress() || told.isLoopbackAddress()) {
                throw new Problem(
                        "--advertise-address must be an address that other machines can use, not " + advertised);
            }
            return new Reach(bind, advertised);
        }
        if (listening.isLoopbackAddress()) {
            return new Reach(bind, "");
        }
        return new Reach(bind, listening.isAnyLocalAddress() ? ofThisMachine() : bind);
    }

    /** The same behind something that has these names and addresses. */
    public Reach behind(List<String> names) {
        for (String name : names) {
            HostNames host = HostNames.of(List.of(name));
            if (host.names().isEmpty() && host.addresses().isEmpty()) {
                throw new Problem("--tls-san must be a host name or an IP address, not \"" + name + "\"");
            }
        }
        return new Reach(bind, advertised, List.copyOf(names));
    }

    /** Whether clients on this machine alone reach the server itself; others may come through something in front of it. */
    public boolean isLocal() {
        return address("--bind-address", bind).isLoopbackAddress();
    }

    /** The names that the server's certificate needs for it. */
    HostNames hosts() {
        return HostNames.of(Stream.concat(Stream.of(bind, advertised), others.stream())
                .filter(each -> !each.isEmpty())
                .toList());
    }

    private static InetAddress address(String option, String text) {
        try {
            return InetAddress.ofLiteral(text);
        } catch (IllegalArgumentException e) {
            throw new Problem(
                    option + " must be an IP address, not \"" + text + "\"; 0.0.0.0 stands for all of this machine", e);
        }
    }

    /** Its first address that others can use: none is asked. IPv4 comes first. */
    private static String ofThisMachine() {
        try {
            List<InetAddress> usable = NetworkInterface.networkInterfaces()
                    .filter(Reach::isUp)
                    // A node that runs containers has its pods' gateway address on these.
                    .sorted(Comparator.comparing(each -> each.getName().matches("lo|veth.*")))
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(each -> !each.isLoopbackAddress() && !each.isLinkLocalAddress())
                    .toList();
            return usable.stream()
                    .filter(Inet4Address.class::isInstance)
                    .findFirst()
                    .or(() -> usable.stream().findFirst())
                    .map(InetAddress::getHostAddress)
                    .map(address -> address.replaceAll("%.*", ""))
                    .orElse("");
        } catch (IOException e) {
            throw new Problem("cannot find an address of this machine: name it with --advertise-address", e);
        }
    }

    private static boolean isUp(NetworkInterface network) {
        try {
            return network.isUp();
        } catch (IOException e) {
            return false;
        }
    }
}
