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
    private final UsableEndpoints usable;
    private final String protocol;
    private final String family;
    private final String id;
    private final Map<String, List<String>> maps = new LinkedHashMap<>();
    private final Map<String, List<String>> chains = new LinkedHashMap<>();
    private final List<String> affinitySets = new ArrayList<>();

    private NftablesRenderer(PortRules port) {
        this.frontend = port.frontend();
        this.usable = port.usable();
        this.protocol = frontend.protocol().toLowerCase(Locale.ROOT);
        this.family = frontend.six() ? "ip6" : "ip";
        this.id = chainSuffix("");
    }

    static NftablesRenderer of(PortRules port) {
        NftablesRenderer rules = new NftablesRenderer(port);
        rules.renderClusterIps();
        if (port.hasOuterRules()) {
            rules.renderExternal();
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

    static List<String> lines(PortRules port) {
        NftablesRenderer rules = of(port);
        List<String> all = new ArrayList<>();
        all.add("table " + rules.family + " kube-proxy {");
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
        boolean local = frontend.staysOnNodeInside();
        boolean none = (local ? usable.local() : usable.cluster()).isEmpty();
        for (String ip : frontend.clusterIps()) {
            if (none) {
                reject(ip);
            } else {
                element("service-ips", at(ip) + " : goto " + (local ? "local-" : "service-") + id);
            }
        }
    }

    private void renderExternal() {
        boolean local = frontend.staysOnNodeFromOutside();
        boolean open = !(local ? usable.local() : usable.cluster()).isEmpty();
        boolean used = !usable.cluster().isEmpty() || open;
        List<String> ips = new ArrayList<>(frontend.externalIps());
        ips.addAll(frontend.balancerIps());
        for (String ip : ips) {
            if (used) {
                element("service-ips", at(ip) + " : goto external-" + id);
            }
            if (!open) {
                reject(ip);
            }
        }
        if (frontend.nodePort() > 0) {
            String port = protocol + " . " + frontend.nodePort();
            if (used) {
                element("service-nodeports", port + " : goto external-" + id);
            }
            if (!open) {
                element("no-endpoint-nodeports", port + rejection());
            }
        }
        if (!frontend.sourceRanges().isEmpty() && !frontend.balancerIps().isEmpty()) {
            frontend.balancerIps().forEach(ip -> element("firewall-ips", at(ip) + " : goto firewall-" + id));
            rule(
                    "firewall-" + id,
                    "%s saddr != { %s } drop".formatted(family, String.join(", ", frontend.sourceRanges())));
        }
        if (used) {
            external("external-" + id, local);
        }
    }

    private void external(String chain, boolean local) {
        String service = "goto service-" + id;
        if (!local) {
            rule(chain, "jump mark-for-masquerade");
            rule(chain, service);
            return;
        }
        rule(chain, "%s saddr %s %s comment \"short-circuit pod traffic\"".formatted(family, RuleFormat.PODS, service));
        rule(chain, "fib saddr type local jump mark-for-masquerade comment \"masquerade local traffic\"");
        rule(chain, "fib saddr type local " + service + " comment \"short-circuit local traffic\"");
        if (!usable.local().isEmpty()) {
            rule(chain, "goto local-" + id);
        }
    }

    private void renderEndpoints() {
        boolean outside = frontend.isReachableFromOutside();
        Set<ServiceEndpoint> used = new LinkedHashSet<>();
        if (!frontend.staysOnNodeInside() || outside) {
            balance("service-" + id, usable.cluster());
            used.addAll(usable.cluster());
        }
        if (frontend.staysOnNodeInside() || (outside && frontend.staysOnNodeFromOutside())) {
            balance("local-" + id, usable.local());
            used.addAll(usable.local());
        }
        for (ServiceEndpoint each : used) {
            String chain = "endpoint-" + endpoint(each);
            rule(chain, "%s saddr %s jump mark-for-masquerade".formatted(family, each.address()));
            if (frontend.affinity() > 0) {
                affinitySets.add("affinity-" + endpoint(each));
                rule(chain, "update @affinity-%s { %s saddr }".formatted(endpoint(each), family));
            }
            rule(chain, "meta l4proto %s dnat to %s".formatted(protocol, each));
        }
    }

    private void balance(String chain, List<ServiceEndpoint> endpoints) {
        if (endpoints.isEmpty()) {
            return;
        }
        for (String ip : frontend.clusterIps()) {
            rule(
                    chain,
                    "%s daddr %s %s dport %d %s saddr != %s jump mark-for-masquerade"
                            .formatted(family, ip, protocol, frontend.port().getPort(), family, RuleFormat.PODS));
        }
        if (frontend.affinity() > 0) {
            endpoints.forEach(each -> rule(
                    chain, "%s saddr @affinity-%s goto endpoint-%s".formatted(family, endpoint(each), endpoint(each))));
        }
        rule(
                chain,
                "numgen random mod %d vmap { %s }"
                        .formatted(
                                endpoints.size(),
                                IntStream.range(0, endpoints.size())
                                        .mapToObj(i -> i + " : goto endpoint-" + endpoint(endpoints.get(i)))
                                        .collect(joining(", "))));
    }

    private void reject(String ip) {
        element("no-endpoint-services", at(ip) + rejection());
    }

    private String rejection() {
        return " comment \"" + frontend.name() + "\" : " + (usable.any() ? "drop" : "goto reject-chain");
    }

    private String at(String ip) {
        return ip + " . " + protocol + " . " + frontend.port().getPort();
    }

    private String endpoint(ServiceEndpoint endpoint) {
        return chainSuffix("__" + endpoint.address().replace(':', '.') + "/" + endpoint.port());
    }

    /** Returns the part of a chain name after its type: a hash, then the Service port. */
    private String chainSuffix(String more) {
        String name = frontend.key() + "/" + protocol + "/" + frontend.portName() + more;
        return RuleFormat.hash(name, 8) + "-" + name;
    }

    private void element(String map, String element) {
        maps.computeIfAbsent(map, any -> new ArrayList<>()).add(element);
    }

    private void rule(String chain, String rule) {
        chains.computeIfAbsent(chain, any -> new ArrayList<>()).add(rule);
    }
}
