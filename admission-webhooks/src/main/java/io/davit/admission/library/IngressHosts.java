package io.davit.admission.library;

import io.davit.admission.known.KnownObjects;
import io.davit.admission.verdict.JavaPolicy;
import io.davit.model.GroupVersionKind;
import io.davit.model.GroupVersionResource;
import io.davit.model.meta.Meta;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Prevents an Ingress from claiming a host that another namespace uses. CEL cannot express this, because a policy
 * cannot read other namespaces' objects.
 */
final class IngressHosts implements JavaPolicy {

    private static final GroupVersionKind INGRESS_KIND = new GroupVersionKind("networking.k8s.io", "v1", "Ingress");
    private static final KnownObjects.Index HOST_INDEX = new KnownObjects.Index(INGRESS_KIND, IngressHosts::hosts);

    @Override
    public String name() {
        return "ingress-hosts";
    }

    @Override
    public String description() {
        return "A host may only be used by Ingresses in one namespace. Implemented in Java, so it cannot be exported.";
    }

    @Override
    public GroupVersionResource resource() {
        return INGRESS_KIND.groupVersion().resource("ingresses");
    }

    @Override
    public Set<GroupVersionKind> reads() {
        return Set.of(INGRESS_KIND);
    }

    /** The message omits the other namespace, which the user may not be allowed to see. */
    @Override
    public List<String> violations(ObjectNode ingress, @Nullable ObjectNode old, KnownObjects knownObjects) {
        Set<String> before = old == null ? Set.of() : hosts(old);
        String namespace = Meta.of(ingress).namespace();
        return hosts(ingress).stream()
                .filter(host -> !before.contains(host))
                .filter(host -> knownObjects.find(HOST_INDEX, host).stream()
                        .anyMatch(other -> !Meta.of(other).namespace().equals(namespace)))
                .map(host -> "the host " + host + " is already used by an Ingress in another namespace")
                .toList();
    }

    private static Set<String> hosts(ObjectNode ingress) {
        return ingress.at("/spec/rules")
                .valueStream()
                .map(rule -> rule.path("host").asString(""))
                .filter(host -> !host.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
