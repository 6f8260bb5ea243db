package io.davit.cri.network;

import io.davit.model.name.Cidr;
import io.davit.network.policy.AllowedTraffic;
import io.davit.network.policy.Direction;
import io.davit.network.service.PortRules;
import io.davit.network.service.RuleFormat;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The iptables equivalent of a {@link NftablesRuleset}. The Service chains are kube-proxy's, renamed to avoid
 * collisions.
 */
final class IptablesChains {

    static final String CHAIN_PREFIX = "DAVIT-";

    /** By table, the built-in chains that jump to the prefixed chain of the same name. */
    static final Map<String, Set<String>> BUILT_IN_CHAINS_BY_TABLE = new TreeMap<>(Map.of(
            "raw", Set.of("PREROUTING"),
            "nat", Set.of("PREROUTING", "OUTPUT", "POSTROUTING"),
            "filter", Set.of("INPUT", "OUTPUT", "FORWARD")));

    private static final String MASQUERADE_MARK =
            NftablesRuleset.MASQUERADE_MARK + "/" + NftablesRuleset.MASQUERADE_MARK;

    private final Map<String, Map<String, List<String>>> chainsByTable = new TreeMap<>();
    private final String podCidrs;

    private IptablesChains(PacketFilterState state) {
        this.podCidrs = String.join(",", state.podCidrs());
    }

    /** Returns the rules by table and chain. */
    static Map<String, Map<String, List<String>>> build(PacketFilterState state) {
        IptablesChains chains = new IptablesChains(state);
        state.ports().stream().filter(port -> !port.frontend().six()).forEach(chains::addServiceRules);
        chains.addRules("raw", "PREROUTING", "-i veth+ -s " + chains.podCidrs + " -m rpfilter --invert -j DROP");
        chains.addNatRules();
        chains.addFilterRules(state);
        state.isolatedPods()
                .forEach((direction, pods) ->
                        pods.forEach((address, allowed) -> chains.addPolicyChains(direction, address, allowed)));
        return chains.chainsByTable;
    }

    private void addServiceRules(PortRules port) {
        String table = "";
        for (String line : RuleFormat.IPTABLES.lines(port)) {
            if (line.startsWith("*")) {
                table = line.substring(1);
            } else {
                String[] words = line.replace("KUBE-", CHAIN_PREFIX).split(" ", 3);
                addRules(table, words[1].substring(CHAIN_PREFIX.length()), adaptKubeProxyRule(words[2]));
            }
        }
    }

    /**
     * Adapts a kube-proxy rule: kube-proxy assumes a single pod CIDR, and iptables cannot negate several. Rejects with
     * a TCP reset, which unlike ICMP is not rate-limited.
     */
    private String adaptKubeProxyRule(String rule) {
        String fromOthers = "! -s " + RuleFormat.PODS + " ";
        if (rule.startsWith(fromOthers)) {
            return rule.substring(fromOthers.length()) + "-OTHERS";
        }
        String ranged = rule.replace(RuleFormat.PODS, podCidrs);
        return rule.contains("-p tcp ") ? ranged.replace("icmp-port-unreachable", "tcp-reset") : ranged;
    }

    private void addNatRules() {
        addRules("nat", "PREROUTING", "-j DAVIT-SERVICES");
        addRules("nat", "OUTPUT", "-j DAVIT-SERVICES");
        addRules("nat", "SERVICES", "! -d 127.0.0.0/8 -m addrtype --dst-type LOCAL -j DAVIT-NODEPORTS");
        addRules("nat", "NODEPORTS");
        addRules("nat", "MARK-MASQ", "-j MARK --set-xmark " + MASQUERADE_MARK);
        addRules("nat", "MARK-MASQ-OTHERS", "-s " + podCidrs + " -j RETURN", "-j DAVIT-MARK-MASQ");
        addRules(
                "nat",
                "MASQUERADE",
                "-j MARK --set-xmark 0x0/" + NftablesRuleset.MASQUERADE_MARK,
                "-j MASQUERADE --random-fully");
        addRules(
                "nat",
                "POSTROUTING",
                "-m mark --mark " + MASQUERADE_MARK + " -j DAVIT-MASQUERADE",
                "-d " + podCidrs + " -j RETURN",
                "-s " + podCidrs + " -m addrtype ! --src-type LOCAL -j DAVIT-MASQUERADE");
    }

    private void addFilterRules(PacketFilterState state) {
        String established = "-m conntrack --ctstate ESTABLISHED,RELATED -j RETURN";
        String external = "! -d 127.0.0.0/8 -j DAVIT-EXTERNAL-SERVICES";
        addRules("filter", "INPUT", established, "-d " + state.gatewayIp() + " ! -i lo -j DAVIT-PODS-ONLY", external);
        addRules("filter", "OUTPUT", established, external);
        addRules("filter", "FORWARD", established, external);
        for (String hook : List.of("INPUT", "OUTPUT", "FORWARD")) {
            addRules("filter", hook, "-j DAVIT-PROXY-FIREWALL", "-j DAVIT-SERVICES");
        }
        for (String protocol : List.of("tcp", "udp")) {
            addRules(
                    "filter",
                    "INPUT",
                    "-d %1$s -p %2$s -m %2$s --dport %3$d -j RETURN"
                            .formatted(state.gatewayIp(), protocol, NodeNetwork.DNS_PORT));
        }
        state.foreignPodIps().forEach(address -> addRules("filter", "PODS-ONLY", "-s " + address + " -j RETURN"));
        addRules("filter", "PODS-ONLY", "-s " + podCidrs + " -j RETURN", "-j DROP");
        addRules("filter", "REJECT", "-p tcp -j REJECT --reject-with tcp-reset", "-j REJECT");
        List.of("SERVICES", "EXTERNAL-SERVICES", "PROXY-FIREWALL").forEach(chain -> addRules("filter", chain));
        state.clusterIps().forEach(address -> addRules("filter", "SERVICES", "-d " + address + " -j DAVIT-REJECT"));
    }

    /**
     * Adds the policy chains of an isolated pod. An allowed packet returns. A packet in an {@code except} block
     * continues in the next chain, which holds the remaining allowances.
     */
    private void addPolicyChains(Direction direction, String address, List<AllowedTraffic> allowed) {
        boolean ingress = direction == Direction.INGRESS;
        String peer = ingress ? "-s " : "-d ";
        String name = (ingress ? "IN-" : "OUT-")
                + Objects.requireNonNull(Cidr.lenient(address + "/32"))
                        .network()
                        .number()
                        .toString(16) + "-";
        int part = 0;
        String jump = (ingress ? "-d " : "-s ") + address + " -j " + CHAIN_PREFIX + name + part;
        addRules("filter", "FORWARD", jump);
        if (!ingress) {
            addRules("filter", "INPUT", jump);
        }
        addRules("filter", name + part, peer + address + " -j RETURN");
        for (AllowedTraffic each : allowed) {
            String peers = joinIpv4Addresses(each.peers());
            String except = joinIpv4Addresses(each.exceptCidrs());
            if (peers.isEmpty()) {
                continue;
            }
            String allow = peer + peers + formatPortMatch(each) + " -j RETURN";
            if (except.isEmpty()) {
                addRules("filter", name + part, allow);
            } else {
                String next = "-g " + CHAIN_PREFIX + name + (part + 1);
                addRules("filter", name + part++, peer + except + " " + next, allow, next);
            }
        }
        addRules("filter", name + part, "-j DROP");
    }

    private static String formatPortMatch(AllowedTraffic allowedTraffic) {
        String protocol = allowedTraffic.protocol().toLowerCase(Locale.ROOT);
        return protocol.isEmpty()
                ? ""
                : " -p %s -m %s --dport %d:%d"
                        .formatted(protocol, protocol, allowedTraffic.firstPort(), allowedTraffic.lastPort());
    }

    private static String joinIpv4Addresses(Collection<String> addresses) {
        return addresses.stream().filter(each -> !each.contains(":")).sorted().collect(Collectors.joining(","));
    }

    /** Appends rules to a chain, whose name is given without the prefix. */
    private void addRules(String table, String chain, String... rules) {
        chainsByTable
                .computeIfAbsent(table, key -> new LinkedHashMap<>())
                .computeIfAbsent(CHAIN_PREFIX + chain, key -> new ArrayList<>())
                .addAll(List.of(rules));
    }
}
