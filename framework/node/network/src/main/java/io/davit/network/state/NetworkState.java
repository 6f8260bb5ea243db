package io.davit.network.state;

import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressClass;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * An index of the objects that affect connectivity. The cost of an update is independent of the number of objects.
 * Thread-safe.
 */
public final class NetworkState {

    /** The kinds that {@code explain} lists. Secrets are fetched individually. */
    public static final List<Class<? extends HasMetadata>> KINDS = List.of(
            Namespace.class,
            Node.class,
            Pod.class,
            Service.class,
            EndpointSlice.class,
            NetworkPolicy.class,
            Ingress.class,
            IngressClass.class);

    private static final String SERVICE_NAME_LABEL = "kubernetes.io/service-name";

    private final IndexedStore<Namespace> namespaces = new IndexedStore<>(Namespace.class, any -> Set.of());
    private final IndexedStore<Node> nodes = new IndexedStore<>(Node.class, IpAddresses::ipsOf);
    private final IndexedStore<Pod> pods = new IndexedStore<>(Pod.class, IpAddresses::podIndexKeys);
    private final IndexedStore<Service> services = new IndexedStore<>(Service.class, IpAddresses::serviceIndexKeys);
    private final IndexedStore<EndpointSlice> slices =
            new IndexedStore<>(EndpointSlice.class, IpAddresses::sliceIndexKeys);
    private final IndexedStore<NetworkPolicy> policies = new IndexedStore<>(
            NetworkPolicy.class, policy -> Set.of(policy.getMetadata().getNamespace()));
    private final IndexedStore<Ingress> ingresses = new IndexedStore<>(Ingress.class, any -> Set.of());
    private final IndexedStore<IngressClass> ingressClasses = new IndexedStore<>(IngressClass.class, any -> Set.of());
    private final IndexedStore<Secret> secrets = new IndexedStore<>(Secret.class, any -> Set.of());

    private final Map<Class<?>, IndexedStore<?>> storesByKind = Map.of(
            Namespace.class, namespaces,
            Node.class, nodes,
            Pod.class, pods,
            Service.class, services,
            EndpointSlice.class, slices,
            NetworkPolicy.class, policies,
            Ingress.class, ingresses,
            IngressClass.class, ingressClasses,
            Secret.class, secrets);

    /** Adds or replaces an object. */
    public void put(HasMetadata object) {
        storeFor(object.getClass()).put(object);
    }

    public void remove(Class<? extends HasMetadata> kind, Key key) {
        storeFor(kind).remove(key);
    }

    private IndexedStore<?> storeFor(Class<?> kind) {
        IndexedStore<?> found = storesByKind.get(kind);
        if (found == null) {
            throw new IllegalArgumentException(kind.getSimpleName() + " is not a kind that affects connectivity");
        }
        return found;
    }

    public boolean hasNamespace(String name) {
        return namespaces.get(new Key(null, name)).isPresent();
    }

    public Map<String, String> labelsOfNamespace(String name) {
        return namespaces
                .get(new Key(null, name))
                .map(namespace -> namespace.getMetadata().getLabels())
                .orElse(Map.of());
    }

    public List<Node> nodes() {
        return nodes.all();
    }

    public Optional<Node> node(String name) {
        return nodes.get(new Key(null, name));
    }

    public Optional<Node> nodeAt(String address) {
        return nodes.byIndex(address).stream().findFirst();
    }

    public List<Pod> pods() {
        return pods.all();
    }

    public Optional<Pod> pod(Key key) {
        return pods.get(key);
    }

    /** Finds the pod with this IP, excluding {@code hostNetwork} pods. */
    public Optional<Pod> podAt(String address) {
        return pods.byIndex(address).stream().findFirst();
    }

    public List<Pod> podsIn(String namespace) {
        return pods.byIndex(namespace);
    }

    /** Returns a node's {@code hostNetwork} pods. */
    public List<Pod> podsOnNetworkOf(String node) {
        return pods.byIndex(IpAddresses.hostNetworkIndexKey(node));
    }

    public List<Service> services() {
        return services.all();
    }

    public Optional<Service> service(Key key) {
        return services.get(key);
    }

    /** Returns the namespaces that have a Service with this name. */
    public List<String> namespacesWithService(String name) {
        return services.byIndex(IpAddresses.serviceNameIndexKey(name)).stream()
                .map(service -> service.getMetadata().getNamespace())
                .toList();
    }

    /** Returns the Services with this cluster IP, external IP or load balancer IP. */
    public List<Service> servicesAt(String address) {
        return services.byIndex(address);
    }

    public List<Service> servicesOnNodePort(int port) {
        return services.byIndex(IpAddresses.nodePortIndexKey(port));
    }

    public List<EndpointSlice> slicesOf(Key service) {
        return slices.byIndex(service.toString());
    }

    public List<EndpointSlice> slicesWith(String address) {
        return slices.byIndex(address);
    }

    /** Returns the Service that an EndpointSlice belongs to. */
    public static Optional<Key> serviceKey(EndpointSlice slice) {
        return Optional.ofNullable(
                        Objects.requireNonNullElse(slice.getMetadata().getLabels(), Map.<String, String>of())
                                .get(SERVICE_NAME_LABEL))
                .map(name -> new Key(slice.getMetadata().getNamespace(), name));
    }

    public List<NetworkPolicy> policiesIn(String namespace) {
        return policies.byIndex(namespace);
    }

    public List<Ingress> ingresses() {
        return ingresses.all();
    }

    public List<IngressClass> ingressClasses() {
        return ingressClasses.all();
    }

    public Optional<Secret> secret(Key key) {
        return secrets.get(key);
    }
}
