package io.davit.cri.network;

import io.davit.network.policy.AllowedTraffic;
import io.davit.network.policy.Direction;
import io.davit.network.service.NftablesServiceRules;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The contents of the nftables table {@code ip davit}: Services, masquerading, and NetworkPolicies of the node's pods.
 */
final class NftablesRuleset {

    static final String TABLE_NAME = "ip davit";

    private static final String ADDRESS_VERDICT_MAP_TYPE = "ipv4_addr . inet_proto . inet_service : verdict";
    private static final String PORT_VERDICT_MAP_TYPE = "inet_proto . inet_service : verdict";
    private static final String DESTINATION_VMAP_PREFIX = "ip daddr . meta l4proto . th dport vmap @";

    /**
     * The masquerade mark. It differs from kube-proxy's 0x4000 and the portmap plugin's 0x2000, whose rules may also be
     * present.
     */
    static final String MASQUERADE_MARK = "0x1000";

    /** The table's objects, keyed by {@code map NAME}, {@code set NAME} or {@code chain NAME}. */
    private final Map<String, List<String>> linesByObjectName = new LinkedHashMap<>();

    NftablesRuleset(PacketFilterState state, NftablesServiceRules services) {
        addSetOrMap("set pod-ranges", "ipv4_addr; flags interval; auto-merge", state.podCidrs());
        addSetOrMap("set other-pods", "ipv4_addr", state.foreignPodIps());
        addSetOrMap("set cluster-ips", "ipv4_addr", state.clusterIps());
        List.of("service-ips", "no-endpoint-services", "firewall-ips")
                .forEach(name -> addMap(name, ADDRESS_VERDICT_MAP_TYPE, services.verdictMap(name)));
        List.of("service-nodeports", "no-endpoint-nodeports")
                .forEach(name -> addMap(name, PORT_VERDICT_MAP_TYPE, services.verdictMap(name)));
        services.affinitySets()
                .forEach((name, seconds) -> linesByObjectName.put(
                        affinitySetName(name, seconds),
                        List.of("type ipv4_addr; flags dynamic,timeout; timeout " + seconds + "s")));
        services.chains()
                .forEach((name, rules) -> linesByObjectName.put(
                        "chain " + name,
                        rules.stream()
                                .map(rule -> withAffinityTimeout(rule, services))
                                .toList()));
        addChain("mark-for-masquerade", "meta mark set meta mark | " + MASQUERADE_MARK);
        addChain("reject-chain", "meta l4proto tcp reject with tcp reset", "reject");
        addChain(
                "services",
                DESTINATION_VMAP_PREFIX + "service-ips",
                "fib daddr type local ip daddr != 127.0.0.0/8 meta l4proto . th dport vmap @service-nodeports");
        addChain(
                "no-endpoints",
                DESTINATION_VMAP_PREFIX + "no-endpoint-services",
                "ip daddr @cluster-ips goto reject-chain");
        addChain(
                "filter-prerouting",
                "type filter hook prerouting priority -110",
                "iifname \"veth*\" ip saddr @pod-ranges fib saddr . iif oif missing drop",
                "ct state new " + DESTINATION_VMAP_PREFIX + "firewall-ips");
        addChain("nat-prerouting", "type nat hook prerouting priority -100", "jump services");
        addChain("nat-output", "type nat hook output priority -100", "jump services");
        addChain(
                "nat-postrouting",
                "type nat hook postrouting priority 100",
                "meta mark & %s != 0 meta mark set meta mark ^ %s masquerade fully-random"
                        .formatted(MASQUERADE_MARK, MASQUERADE_MARK),
                "ip saddr @pod-ranges ip daddr != @pod-ranges fib saddr type != local masquerade fully-random");
        addChain(
                "filter-input",
                "type filter hook input priority 0",
                "ct state != new accept",
                "ip daddr %s ip saddr != @pod-ranges ip saddr != @other-pods iif != lo drop"
                        .formatted(state.gatewayIp()),
                "ip daddr != 127.0.0.0/8 meta l4proto . th dport vmap @no-endpoint-nodeports",
                "jump no-endpoints",
                "ip daddr %s meta l4proto { tcp, udp } th dport %d accept"
                        .formatted(state.gatewayIp(), NodeNetwork.DNS_PORT),
                "ip saddr vmap @egress");
        addChain("filter-output", "type filter hook output priority 0", "ct state new jump no-endpoints");
        addChain(
                "filter-forward",
                "type filter hook forward priority 0",
                "ct state established,related accept",
                "jump no-endpoints",
                "ip saddr vmap @egress",
                "ip daddr vmap @ingress");
        addPolicyRules(Direction.INGRESS, Map.of());
        addPolicyRules(Direction.EGRESS, Map.of());
    }

    /**
     * Adds the NetworkPolicy rules. The node can always reach its pods. They can always reach its DNS server, which is
     * not a pod that a policy could select.
     *
     * @param pods the allowances of this node's isolated pods, by address
     */
    void addPolicyRules(Direction direction, Map<String, List<AllowedTraffic>> pods) {
        String peer = direction == Direction.INGRESS ? "ip saddr " : "ip daddr ";
        Map<String, String> verdicts = new TreeMap<>();
        pods.forEach((address, allowed) -> {
            List<String> rules = new ArrayList<>(List.of(peer + address + " return"));
            allowed.forEach(each -> formatAllowRule(peer, each).ifPresent(rules::add));
            rules.add("drop");
            linesByObjectName.put("chain " + direction + "-" + address, rules);
            verdicts.put(address, "jump " + direction + "-" + address);
        });
        addMap(direction.toString(), "ipv4_addr : verdict", verdicts);
    }

    private static Optional<String> formatAllowRule(String peer, AllowedTraffic allowedTraffic) {
        String peers = joinIpv4Addresses(allowedTraffic.peers());
        String except = joinIpv4Addresses(allowedTraffic.exceptCidrs());
        StringBuilder rule = new StringBuilder(peer + "{ " + peers + " } ");
        if (!except.isEmpty()) {
            rule.append(peer).append("!= { ").append(except).append(" } ");
        }
        if (!allowedTraffic.protocol().isEmpty()) {
            rule.append(allowedTraffic.protocol().toLowerCase(Locale.ROOT))
                    .append(" dport ")
                    .append(allowedTraffic.firstPort());
            rule.append(
                    allowedTraffic.lastPort() > allowedTraffic.firstPort()
                            ? "-" + allowedTraffic.lastPort() + " "
                            : " ");
        }
        return peers.isEmpty() ? Optional.empty() : Optional.of(rule + "return");
    }

    private static String joinIpv4Addresses(Set<String> addresses) {
        return addresses.stream().filter(each -> !each.contains(":")).sorted().collect(Collectors.joining(", "));
    }

    /**
     * Returns the {@code nft -f} transaction that produces this ruleset. An update from a known state preserves session
     * affinity.
     *
     * @param before the current ruleset, or null to replace the entire table
     */
    String buildUpdateScript(@Nullable NftablesRuleset before) {
        StringBuilder script = new StringBuilder("add table " + TABLE_NAME + "\n");
        script.append(before == null ? "delete" : "flush").append(" table " + TABLE_NAME + "\n");
        Set<String> old = before == null ? Set.of() : before.linesByObjectName.keySet();
        old.stream()
                .filter(name -> !name.startsWith("chain ") && !name.startsWith("set affinity-"))
                .forEach(name -> script.append(formatCommand("flush", name)));
        old.stream()
                .filter(name -> !linesByObjectName.containsKey(name))
                .forEach(name -> script.append(formatCommand("delete", name)));
        script.append("table " + TABLE_NAME + " {\n");
        linesByObjectName.forEach((name, lines) -> script.append(name)
                .append(" {\n")
                .append(String.join("\n", lines))
                .append("\n}\n"));
        return script.append("}\n").toString();
    }

    boolean isSameAs(@Nullable NftablesRuleset other) {
        return other != null && linesByObjectName.equals(other.linesByObjectName);
    }

    /** Returns the name of an affinity set. It includes the timeout, because a set's timeout is immutable. */
    private static String affinitySetName(String name, int seconds) {
        return "set " + name + "/" + seconds;
    }

    private static String withAffinityTimeout(String rule, NftablesServiceRules services) {
        int start = rule.indexOf("@affinity-");
        if (start < 0) {
            return rule;
        }
        int end = rule.indexOf(' ', start);
        return rule.substring(0, end) + "/" + services.affinitySets().get(rule.substring(start + 1, end))
                + rule.substring(end);
    }

    private static String formatCommand(String verb, String object) {
        return verb + " " + object.replaceFirst(" ", " " + TABLE_NAME + " ") + "\n";
    }

    private void addChain(String name, String... lines) {
        linesByObjectName.put("chain " + name, List.of(lines));
    }

    private void addMap(String name, String type, Map<String, String> verdicts) {
        addSetOrMap(
                "map " + name,
                type,
                verdicts.entrySet().stream()
                        .map(each -> each.getKey() + " : " + each.getValue())
                        .toList());
    }

    private void addSetOrMap(String name, String type, Collection<String> elements) {
        linesByObjectName.put(
                name,
                elements.isEmpty()
                        ? List.of("type " + type)
                        : List.of("type " + type, "elements = { " + String.join(", ", elements) + " }"));
    }
}
