package io.davit.cri.network;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.cri.linux.NodeException;
import io.davit.cri.linux.ProcessRunner;
import io.davit.model.name.Cidr;
import io.davit.model.name.Ip;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;

/**
 * Tells from the node's routes and links whether a pod's packets pass the node's packet filter. With another CNI plugin
 * than the node's own, they may not.
 *
 * @param routes the output of {@code ip -json route}
 * @param links the output of {@code ip -json -details address}
 * @param canFilterBridges whether the kernel module {@code br_netfilter} is loaded
 */
record PodLinks(JsonNode routes, JsonNode links, boolean canFilterBridges) {

    private static final ObjectMapper JSON_MAPPER = new ObjectMapper();

    static PodLinks read() {
        return parse(
                ProcessRunner.run("ip", "-json", "-4", "route", "show"),
                ProcessRunner.run("ip", "-json", "-details", "address", "show"),
                Files.exists(Path.of("/proc/sys/net/bridge/bridge-nf-call-iptables")));
    }

    static PodLinks parse(String routes, String links, boolean canFilterBridges) {
        try {
            return new PodLinks(JSON_MAPPER.readTree(routes), JSON_MAPPER.readTree(links), canFilterBridges);
        } catch (JsonProcessingException e) {
            throw NodeException.of("cannot read the output of ip", e);
        }
    }

    /** Returns the pod's bridge, if it is not yet set to pass its packets to the packet filter. */
    Optional<String> findUnfilteredBridge(String podIp) {
        return findLink(podIp)
                .filter(link -> canFilterBridges && kind(link).equals("bridge"))
                .filter(link -> !link.at("/linkinfo/info_data/nf_call_iptables").asBoolean())
                .map(PodLinks::name);
    }

    /** Returns why packets of the pod can bypass the packet filter, even after its bridge has been set. */
    Optional<String> findBypass(String podIp) {
        JsonNode link = findLink(podIp).orElse(null);
        if (link == null || !(kind(link).equals("veth") || kind(link).equals("bridge"))) {
            return Optional.of("the CNI plugin does not connect the pod to the node with a veth pair or a bridge");
        }
        if (kind(link).equals("bridge") && !canFilterBridges) {
            return Optional.of("traffic within the bridge %s is not filtered. Run modprobe br_netfilter on the node"
                    .formatted(name(link)));
        }
        boolean dualStack = link.path("addr_info")
                .valueStream()
                .anyMatch(address -> address.path("family").asText().equals("inet6")
                        && address.path("scope").asText().equals("global"));
        return dualStack
                ? Optional.of("IPv6 traffic on %s is not filtered. Remove the IPv6 range from the CNI configuration"
                        .formatted(name(link)))
                : Optional.empty();
    }

    /** Returns the link of the most specific route to the address. The default route leads to no pod. */
    private Optional<JsonNode> findLink(String podIp) {
        record Route(Cidr range, String device) {}
        Ip ip = Ip.lenient(podIp);
        return routes.valueStream()
                .<Route>mapMulti((route, matching) -> {
                    String destination = route.path("dst").asText();
                    Cidr range = Cidr.lenient(destination.contains("/") ? destination : destination + "/32");
                    if (ip != null && range != null && range.contains(ip)) {
                        matching.accept(new Route(range, route.path("dev").asText()));
                    }
                })
                .max(Comparator.comparingInt(route -> route.range().length()))
                .flatMap(route -> links.valueStream()
                        .filter(link -> name(link).equals(route.device()))
                        .findFirst());
    }

    private static String name(JsonNode link) {
        return link.path("ifname").asText();
    }

    private static String kind(JsonNode link) {
        return link.at("/linkinfo/info_kind").asText();
    }
}
