package io.davit.network.service;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The endpoints to which a node routes connections.
 *
 * @param cluster the endpoints for the Cluster traffic policy
 * @param local the endpoints for the Local traffic policy
 * @param any whether any node has an endpoint
 * @param near the node or zone to which topology hints restrict the endpoints; empty if hints do not apply
 * @see <a href="https://kubernetes.io/docs/reference/networking/virtual-ips/">Virtual IPs and service proxies</a>
 */
public record Usable(List<Backend> cluster, List<Backend> local, boolean any, String near) {

    static Usable of(List<Backend> all, Viewpoint from) {
        List<Backend> ready = all.stream().filter(Backend::ready).toList();
        Predicate<Backend> here = each -> !from.node().isEmpty() && each.node().equals(from.node());
        List<Backend> cluster = readyOrEnding(all, any -> true);
        String near = "";
        if (hinted(ready, Backend::forNodes, from.node())) {
            near = "the node " + from.node();
            cluster = ready.stream()
                    .filter(each -> each.forNodes().contains(from.node()))
                    .toList();
        } else if (hinted(ready, Backend::forZones, from.zone())) {
            near = "the zone " + from.zone();
            cluster = ready.stream()
                    .filter(each -> each.forZones().contains(from.zone()))
                    .toList();
        }
        return new Usable(
                cluster,
                readyOrEnding(all, here),
                !readyOrEnding(all, any -> true).isEmpty(),
                near);
    }

    /** Returns the ready endpoints or, if there are none, those that are terminating but still serving. */
    private static List<Backend> readyOrEnding(List<Backend> all, Predicate<Backend> where) {
        List<Backend> ready = all.stream().filter(where).filter(Backend::ready).toList();
        return ready.isEmpty()
                ? all.stream().filter(where).filter(Backend::ending).toList()
                : ready;
    }

    /** Returns whether hints apply: every endpoint must have one, and at least one must match this location. */
    private static boolean hinted(List<Backend> ready, Function<Backend, Set<String>> hints, String here) {
        return !here.isEmpty()
                && ready.stream().noneMatch(each -> hints.apply(each).isEmpty())
                && ready.stream().anyMatch(each -> hints.apply(each).contains(here));
    }
}
