package io.davit.network.service;

import io.davit.network.state.NetworkState;
import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The Service rules of one node. A Service's rules are recomputed only when it or its endpoints change. */
public final class NodeProxyRules {

    private final NetworkState networkState;
    private final Viewpoint viewpoint;
    private final Map<Key, CachedRules> rulesByService = new ConcurrentHashMap<>();

    public NodeProxyRules(NetworkState networkState, Viewpoint viewpoint) {
        this.networkState = networkState;
        this.viewpoint = viewpoint;
    }

    /** Cached rules, with the objects that they were computed from. */
    private record CachedRules(Service service, List<EndpointSlice> slices, List<PortRules> rules) {

        /**
         * Returns whether the inputs are unchanged. Compares by identity, because a changed object is a new instance.
         */
        @SuppressWarnings("ReferenceEquality")
        boolean hasSameInputs(Service other, List<EndpointSlice> others) {
            if (service != other || slices.size() != others.size()) {
                return false;
            }
            for (int i = 0; i < slices.size(); i++) {
                if (slices.get(i) != others.get(i)) {
                    return false;
                }
            }
            return true;
        }
    }

    /** Returns the rules for each port and IP family; empty if the Service does not exist. */
    public List<PortRules> forService(Key service) {
        Service existing = networkState.service(service).orElse(null);
        if (existing == null) {
            rulesByService.remove(service);
            return List.of();
        }
        List<EndpointSlice> slices = networkState.slicesOf(service);
        CachedRules before = rulesByService.get(service);
        CachedRules now =
                before != null && before.hasSameInputs(existing, slices) ? before : computeRules(existing, slices);
        rulesByService.put(service, now);
        return now.rules();
    }

    private CachedRules computeRules(Service service, List<EndpointSlice> slices) {
        List<PortRules> rules = new ArrayList<>();
        for (Frontend frontend : Frontend.of(service)) {
            rules.add(new PortRules(frontend, UsableEndpoints.of(ServiceEndpoint.of(frontend, slices), viewpoint)));
        }
        return new CachedRules(service, slices, rules);
    }

    /** Renders the rules, for comparison with those of a real node. */
    public String render(Key service, RuleFormat format) {
        List<String> lines = new ArrayList<>();
        forService(service).forEach(port -> lines.addAll(format.lines(port)));
        return lines.isEmpty() ? "" : String.join("\n", lines) + "\n";
    }
}
