package io.davit.app.network;

import io.davit.cri.linux.HostInfo;
import io.davit.model.name.Cidr;
import io.davit.model.name.Ip;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * IPv4 addresses that this machine uses, and would no longer reach if Services or pods had them.
 *
 * @param directlyAttached whether the machine is in this network, as opposed to having a route to it
 */
public record HostNetwork(Cidr range, String description, boolean directlyAttached) {

    private static final Pattern CLUSTER_INTERFACE_PATTERN = Pattern.compile(
            "lo|cni\\d+|(veth|flannel|cali|vxlan\\.calico|tunl|cilium_|lxc[0-9a-f_]{4}|kube-|nodelocaldns).*");

    /** Shorter prefixes are default routes, which VPN clients split in halves. */
    private static final int MIN_PREFIX_LENGTH = 8;

    /** Returns the machine's subnets and, on Linux, its routes, gateways and DNS servers. Sends no traffic. */
    public static List<HostNetwork> discover() {
        return Stream.of(
                        listInterfaceSubnets(),
                        parseRoutes(HostInfo.readFileOrEmpty("/proc/net/route")),
                        parseDnsServers(HostInfo.readFileOrEmpty("/etc/resolv.conf")),
                        parseDnsServers(HostInfo.readFileOrEmpty("/run/systemd/resolve/resolv.conf")))
                .flatMap(List::stream)
                .toList();
    }

    /** Returns whether a node agent, kube-proxy or a common CNI plugin puts the cluster's own addresses on the interface. */
    public static boolean isClusterInterface(String name) {
        return CLUSTER_INTERFACE_PATTERN.matcher(name).matches();
    }

    private static List<HostNetwork> listInterfaceSubnets() {
        try {
            return NetworkInterface.networkInterfaces()
                    .filter(link -> !isClusterInterface(link.getName()))
                    .flatMap(link -> link.getInterfaceAddresses().stream()
                            .map(address -> new Cidr(
                                    new Ip(address.getAddress().getAddress()), address.getNetworkPrefixLength()))
                            .filter(range -> range.isV4() && range.length() >= MIN_PREFIX_LENGTH)
                            .map(range -> new HostNetwork(range, "network " + range + " on " + link.getName(), true)))
                    .toList();
        } catch (SocketException noInterfaces) {
            return List.of();
        }
    }

    static List<HostNetwork> parseRoutes(String table) {
        List<HostNetwork> networks = new ArrayList<>();
        for (String line : table.lines().skip(1).toList()) {
            String[] columns = line.split("\\s+", -1);
            Cidr destination = new Cidr(
                    parseAddress(columns[1]), parseAddress(columns[7]).number().bitCount());
            Ip gateway = parseAddress(columns[2]);
            if (destination.length() < MIN_PREFIX_LENGTH) {
                if (!gateway.isUnspecified()) {
                    networks.add(new HostNetwork(new Cidr(gateway, Integer.SIZE), "gateway " + gateway, true));
                }
            } else if (!isClusterInterface(columns[0])) {
                networks.add(new HostNetwork(destination, "route to " + destination, false));
            }
        }
        return networks;
    }

    static List<HostNetwork> parseDnsServers(String resolvConf) {
        return resolvConf
                .lines()
                .map(line -> line.strip().split("\\s+", -1))
                .filter(words -> words.length > 1 && words[0].equals("nameserver"))
                .flatMap(words -> Stream.ofNullable(Ip.strict(words[1])))
                .filter(Ip::isV4)
                .map(ip -> new HostNetwork(new Cidr(ip, Integer.SIZE), "DNS server " + ip, false))
                .toList();
    }

    private static Ip parseAddress(String hex) {
        return new Ip(ByteBuffer.allocate(Integer.BYTES)
                .order(ByteOrder.nativeOrder())
                .putInt(Integer.parseUnsignedInt(hex, 16))
                .array());
    }
}
