package io.davit.network.service;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Renders one port's map elements and chains in kube-proxy's table, as {@code nft list table} lists them. */
final class NftablesRenderer {

    private final Frontend frontend;
    private final UsableEndpoints usableEndpoints;
    private final String protocol;
    private final String tableFamily;
    private final String serviceChainSuffix;
    private final Map<String, List<String>> maps = new LinkedHashMap<>();
    private final Map<String, List<String>> chains = new LinkedHashMap<>();
    private final List<String> affinitySets = new ArrayList<>();

    private NftablesRenderer(PortRules port) {
        this.frontend = port.frontend();
        this.usableEndpoints = port.usableEndpoints();
        this.protocol = frontend.protocol().toLowerCase(Locale.ROOT);
        this.tableFamily = frontend.six() ? "ip6" : "ip";
        this.serviceChainSuffix = chainSuffix("");
    }

    static NftablesRenderer of(PortRules port) {
        NftablesRenderer rules = new NftablesRenderer(port);
        rules.renderClusterIps();
        if (port.hasExternalRules()) {
            rules.renderExternalRules();
        }
        rules.renderEndpoints();
        return rules;
    }

    Map<String, List<String>> maps() {
        return maps;
    }

    Map<String, List<String>> chains() {
        return chains;
    }

    List<String> affinitySets() {
        return affinitySets;
    }

    static List<String> render(PortRules port) {
        NftablesRenderer rules = of(port);
        List<String> all = new ArrayList<>();
        all.add("table " + rules.tableFamily + " kube-proxy {");
        rules.maps.forEach((name, elements) -> {
            all.add("\tmap " + name + " {");
            all.add("\t\telements = { " + String.join(",\n\t\t\t     ", elements) + " }");
            all.add("\t}");
        });
        rules.chains.forEach((name, lines) -> {
            all.add("\tchain " + name + " {");
            lines.forEach(line -> all.add("\t\t" + line));
            all.add("\t}");
        });
        all.add("}");
        return all;
    }

    private void renderClusterIps() {
        boolean local = frontend.isInternalPolicyLocal();
        boolean none = (local ? usableEndpoints.localEndpoints() : usableEndpoints.clusterEndpoints()).isEmpty();
        for (String ip : frontend.clusterIps()) {
            if (none) {
                addRejectElement(ip);
            } else {
                addMapElement(
                        "service-ips", mapKey(ip) + " : goto " + (local ? "local-" : "service-") + serviceChainSuffix);
            }
        }
    }

    private void renderExternalRules() {
        boolean local = frontend.isExternalPolicyLocal();
        boolean hasPolicyEndpoints =
                !(local ? usableEndpoints.localEndpoints() : usableEndpoints.clusterEndpoints()).isEmpty();
        boolean used = !usableEndpoints.clusterEndpoints().isEmpty() || hasPolicyEndpoints;
        List<String> ips = new ArrayList<>(frontend.externalIps());
        ips.addAll(frontend.loadBalancerIps());
        for (String ip : ips) {
            if (used) {
                addMapElement("service-ips", mapKey(ip) + " : goto external-" + serviceChainSuffix);
            }
            if (!hasPolicyEndpoints) {
                addRejectElement(ip);
            }
        }
        if (frontend.nodePort() > 0) {
            String port = protocol + " . " + frontend.nodePort();
            if (used) {
                addMapElement("service-nodeports", port + " : goto external-" + serviceChainSuffix);
            }
            if (!hasPolicyEndpoints) {
                addMapElement("no-endpoint-nodeports", port + rejectVerdict());
            }
        }
        if (!frontend.sourceRanges().isEmpty() && !frontend.loadBalancerIps().isEmpty()) {
            frontend.loadBalancerIps()
                    .forEach(
                            ip -> addMapElement("firewall-ips", mapKey(ip) + " : goto firewall-" + serviceChainSuffix));
            addRule(
                    "firewall-" + serviceChainSuffix,
                    "%s saddr != { %s } drop".formatted(tableFamily, String.join(", ", frontend.sourceRanges())));
        }
        if (used) {
            renderExternalChain("external-" + serviceChainSuffix, local);
        }
    }

    private void renderExternalChain(String chain, boolean local) {
        String service = "goto service-" + serviceChainSuffix;
        if (!local) {
            addRule(chain, "jump mark-for-masquerade");
            addRule(chain, service);
            return;
        }
        addRule(
                chain,
                "%s saddr %s %s comment \"short-circuit pod traffic\""
                        .formatted(tableFamily, RuleFormat.PODS, service));
        addRule(chain, "fib saddr type local jump mark-for-masquerade comment \"masquerade local traffic\"");
        addRule(chain, "fib saddr type local " + service + " comment \"short-circuit local traffic\"");
        if (!usableEndpoints.localEndpoints().isEmpty()) {
            addRule(chain, "goto local-" + serviceChainSuffix);
        }
    }

    private void renderEndpoints() {
        boolean outside = frontend.isExternallyAccessible();
        Set<ServiceEndpoint> used = new LinkedHashSet<>();
        if (!frontend.isInternalPolicyLocal() || outside) {
            renderLoadBalancing("service-" + serviceChainSuffix, usableEndpoints.clusterEndpoints());
            used.addAll(usableEndpoints.clusterEndpoints());
        }
        if (frontend.isInternalPolicyLocal() || (outside && frontend.isExternalPolicyLocal())) {
            renderLoadBalancing("local-" + serviceChainSuffix, usableEndpoints.localEndpoints());
            used.addAll(usableEndpoints.localEndpoints());
        }
        for (ServiceEndpoint each : used) {
            String chain = "endpoint-" + endpointChainSuffix(each);
            addRule(chain, "%s saddr %s jump mark-for-masquerade".formatted(tableFamily, each.address()));
            if (frontend.affinity() > 0) {
                affinitySets.add("affinity-" + endpointChainSuffix(each));
                addRule(chain, "update @affinity-%s { %s saddr }".formatted(endpointChainSuffix(each), tableFamily));
            }
            addRule(chain, "meta l4proto %s dnat to %s".formatted(protocol, each));
        }
    }

    private void renderLoadBalancing(String chain, List<ServiceEndpoint> endpoints) {
        if (endpoints.isEmpty()) {
            return;
        }
        for (String ip : frontend.clusterIps()) {
            addRule(
                    chain,
                    "%s daddr %s %s dport %d %s saddr != %s jump mark-for-masquerade"
                            .formatted(
                                    tableFamily,
                                    ip,
                                    protocol,
                                    frontend.port().getPort(),
                                    tableFamily,
                                    RuleFormat.PODS));
        }
        if (frontend.affinity() > 0) {
            endpoints.forEach(each -> addRule(
                    chain,
                    "%s saddr @affinity-%s goto endpoint-%s"
                            .formatted(tableFamily, endpointChainSuffix(each), endpointChainSuffix(each))));
        }
        addRule(
                chain,
                "numgen random mod %d vmap { %s }"
                        .formatted(
                                endpoints.size(),
                                IntStream.range(0, endpoints.size())
                                        .mapToObj(i -> i + " : goto endpoint-" + endpointChainSuffix(endpoints.get(i)))
                                        .collect(joining(", "))));
    }

    private void addRejectElement(String ip) {
        addMapElement("no-endpoint-services", mapKey(ip) + rejectVerdict());
    }

    private String rejectVerdict() {
        return " comment \"" + frontend.name() + "\" : "
                + (usableEndpoints.hasAnyEndpoints() ? "drop" : "goto reject-chain");
    }

    private String mapKey(String ip) {
        return ip + " . " + protocol + " . " + frontend.port().getPort();
    }

    private String endpointChainSuffix(ServiceEndpoint endpoint) {
        return chainSuffix("__" + endpoint.address().replace(':', '.') + "/" + endpoint.port());
    }

    /** Returns the part of a chain name after its type: a hash, then the Service port. */
    private String chainSuffix(String suffix) {
        String name = frontend.key() + "/" + protocol + "/" + frontend.portName() + suffix;
        return RuleFormat.base32HashPrefix(name, 8) + "-" + name;
    }

    private void addMapElement(String map, String element) {
        maps.computeIfAbsent(map, any -> new ArrayList<>()).add(element);
    }

    private void addRule(String chain, String rule) {
        chains.computeIfAbsent(chain, any -> new ArrayList<>()).add(rule);
    }
}
