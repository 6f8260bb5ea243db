package io.davit.network.service;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The nftables maps and chains of all IPv4 Services on one node: the same rules that {@link RuleFormat#NFTABLES} prints for one Service. They refer to the
 * set {@code pod-ranges} and to the chains {@code mark-for-masquerade} and {@code reject-chain}, which the caller defines.
 */
public final class NftablesServiceRules {

    private final Map<String, Map<String, String>> maps = new TreeMap<>();
    private final Map<String, List<String>> chains = new TreeMap<>();
    private final Map<String, Integer> timeoutSecondsByAffinitySet = new TreeMap<>();

    /** Adds a port's rules. If two Services use the same address and port, the first one added wins. */
    public void add(PortRules port) {
        if (port.frontend().six()) {
            return;
        }
        NftablesRenderer rules = NftablesRenderer.of(port);
        rules.maps().forEach((name, elements) -> elements.forEach(element -> addMapElement(name, element)));
        rules.chains()
                .forEach((name, lines) -> chains.put(
                        name,
                        lines.stream()
                                .map(line -> line.replace(RuleFormat.PODS, "@pod-ranges"))
                                .toList()));
        rules.affinitySets()
                .forEach(name ->
                        timeoutSecondsByAffinitySet.put(name, port.frontend().affinity()));
    }

    /** Adds a map element without its comment, because nft rejects long comments. */
    private void addMapElement(String map, String element) {
        int verdict = element.lastIndexOf(" : ");
        String key = element.substring(0, verdict).split(" comment ", 2)[0];
        maps.computeIfAbsent(map, any -> new TreeMap<>()).putIfAbsent(key, element.substring(verdict + 3));
    }

    /** Returns the verdicts of a map such as {@code service-ips}, by key. */
    public Map<String, String> verdictMap(String name) {
        return Collections.unmodifiableMap(maps.getOrDefault(name, Map.of()));
    }

    /** Returns the rules of each chain. */
    public Map<String, List<String>> chains() {
        return Collections.unmodifiableMap(chains);
    }

    /** Returns the session affinity sets, each with its timeout in seconds. */
    public Map<String, Integer> affinitySets() {
        return Collections.unmodifiableMap(timeoutSecondsByAffinitySet);
    }
}
