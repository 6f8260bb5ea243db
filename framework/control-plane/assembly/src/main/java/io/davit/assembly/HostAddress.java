package io.davit.assembly;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** Finds the address that a server advertises if it listens on all interfaces. */
public final class HostAddress {

    private HostAddress() {}

    /**
     * Returns this machine's first externally usable address, preferring IPv4, or an empty string. Sends no traffic.
     *
     * @param isLastResort selects interfaces by their name
     */
    public static String detect(Predicate<String> isLastResort) throws IOException {
        List<InetAddress> usable = NetworkInterface.networkInterfaces()
                .filter(HostAddress::isUp)
                .sorted(Comparator.comparing(each -> isLastResort.test(each.getName())))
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
    }

    private static boolean isUp(NetworkInterface network) {
        try {
            return network.isUp();
        } catch (IOException e) {
            return false;
        }
    }
}
