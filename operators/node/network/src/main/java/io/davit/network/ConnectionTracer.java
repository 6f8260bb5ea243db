package io.davit.network;

import static java.util.stream.Collectors.joining;

import io.davit.model.name.Ip;
import io.davit.network.ConnectionTrace.Branch;
import io.davit.network.Step.Result;
import io.davit.network.dns.ClusterDnsZone;
import io.davit.network.dns.DnsResponse.Outcome;
import io.davit.network.dns.PodResolver;
import io.davit.network.ingress.IngressCertificate;
import io.davit.network.ingress.IngressMatcher;
import io.davit.network.ingress.IngressRoute;
import io.davit.network.ingress.Request;
import io.davit.network.policy.DestinationPort;
import io.davit.network.policy.Peer;
import io.davit.network.service.Frontend;
import io.davit.network.service.ProxyDecision;
import io.davit.network.service.ProxyDecision.EntryPoint;
import io.davit.network.service.ProxyDecision.Origin;
import io.davit.network.service.ServiceEndpoint;
import io.davit.network.service.Viewpoint;
import io.davit.network.state.IpAddresses;
import io.davit.network.state.NetworkState;
import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressServiceBackend;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Traces one connection from its client to every possible endpoint. */
final class ConnectionTracer {

    private final NetworkState network;
    private final Function<Key, Optional<Secret>> secrets;
    private final ConnectionSource connectionSource;
    private final ConnectionTarget target;
    private final String protocol;
    private final EndpointCheck endpointCheck;
    private final ClusterDnsZone names;
    private final List<Step> steps = new ArrayList<>();
    private Optional<ConnectionTrace.Entry> entry = Optional.empty();

    ConnectionTracer(
            NetworkState network,
            Function<Key, Optional<Secret>> secrets,
            ConnectionSource connectionSource,
            ConnectionTarget target,
            String protocol) {
        this.network = network;
        this.secrets = secrets;
        this.connectionSource = connectionSource;
        this.target = target;
        this.protocol = protocol;
        this.endpointCheck = new EndpointCheck(network, protocol);
        this.names = new ClusterDnsZone(network);
    }

    /**
     * Traces the connection.
     *
     * @param to the destination, as the user wrote it
     */
    ConnectionTrace find(String to) {
        List<Branch> branches = branches();
        return new ConnectionTrace(connectionSource.toString(), to, steps, branches, entry);
    }

    /** Traces a request whose destination is known to be an Ingress host. */
    ConnectionTrace findRequest(IngressMatcher matcher) {
        List<Branch> branches = throughIngress(matcher);
        return new ConnectionTrace(connectionSource.toString(), target.host() + target.path(), steps, branches, entry);
    }

    private List<Branch> branches() {
        Ip ip = target.ip();
        if (ip != null) {
            return toAddress(ip);
        }
        int slash = target.host().indexOf('/');
        if (slash > 0) {
            String kind = target.host().substring(0, slash);
            return kind.equals("service") || kind.equals("svc")
                    ? byName(target.host().substring(slash + 1))
                    : ConnectionSource.pod(target.host(), connectionSource.namespace(), network)
                            .map(this::toPod)
                            .orElseThrow(() -> new ConnectionException("there is no pod " + target.host()));
        }
        if (connectionSource.pod() != null) {
            return byDns(connectionSource.pod());
        }
        return target.isUrl() && service(target.host()).isEmpty()
                ? throughIngress(new IngressMatcher(network))
                : byName(target.host());
    }

    private List<Branch> byDns(Pod pod) {
        PodResolver resolver = PodResolver.of(pod);
        PodResolver.Resolution found = resolver.find(target.host(), names);
        boolean outside = found.outcome() == Outcome.ELSEWHERE && isForeign(target.host());
        if (found.outcome() != Outcome.KNOWN && !outside) {
            Optional<Pod> targetPod = ConnectionSource.pod(target.host(), connectionSource.namespace(), network);
            if (targetPod.isPresent()) {
                pass("Name", "pods have no short name in DNS: using the address of pod " + Key.of(targetPod.get()));
                return toPod(targetPod.get());
            }
        }
        if (!resolver.ofCluster() && !outside) {
            return deadEnd(
                    Step.DNS,
                    "the pod uses its node's resolver, which cannot resolve cluster names: set its dnsPolicy to "
                            + (IpAddresses.sharesNodesNetwork(pod) ? "ClusterFirstWithHostNet" : "ClusterFirst"));
        }
        Optional<String> dnsFailure = resolver.ofCluster() ? dnsFailure() : Optional.empty();
        if (dnsFailure.isPresent()) {
            return deadEnd(Step.DNS, dnsFailure.get());
        }
        if (outside) {
            if (target.isUrl() && hasIngressFor(target.host())) {
                return throughIngress(new IngressMatcher(network));
            }
            pass(Step.DNS, target.host() + " is not a cluster DNS name");
            return toOutside(null);
        }
        if (found.outcome() != Outcome.KNOWN) {
            return deadEnd(Step.DNS, unknownName());
        }
        return toResolved(found);
    }

    private List<Branch> toResolved(PodResolver.Resolution found) {
        if (!found.target().isEmpty()) {
            pass(Step.DNS, "%s is an alias for %s".formatted(found.name(), found.target()));
            return toOutside(null);
        }
        pass(Step.DNS, "%s resolves to %s".formatted(found.name(), ConnectionTrace.abbreviate(found.addresses())));
        Service service =
                ClusterDnsZone.owner(found.name()).flatMap(network::service).orElse(null);
        if (service != null && IpAddresses.ofCluster(service).containsAll(found.addresses())) {
            return toService(service, EntryPoint.CLUSTER_IP);
        }
        List<Branch> branches = new ArrayList<>();
        for (String address : found.addresses()) {
            branches.addAll(toAddress(Objects.requireNonNull(Ip.lenient(address))));
        }
        return branches;
    }

    /** Returns why the client cannot reach the cluster DNS; empty if it can, or if there is none. */
    private Optional<String> dnsFailure() {
        Service dns = network.service(ClusterDnsZone.SERVER).orElse(null);
        if (dns == null) {
            return Optional.empty();
        }
        EndpointCheck dnsCheck = new EndpointCheck(network, "UDP");
        List<ServiceEndpoint> servers = Frontend.of(dns).stream()
                .filter(each -> each.protocol().equals("UDP"))
                .flatMap(each -> ServiceEndpoint.of(each, network.slicesOf(ClusterDnsZone.SERVER)).stream())
                .toList();
        if (servers.isEmpty() || servers.stream().anyMatch(each -> dnsCheck.isOpen(connectionSource.peer(), each))) {
            return Optional.empty();
        }
        return dnsCheck.at(connectionSource.peer(), servers.getFirst())
                .failedStep()
                .map(step ->
                        "queries for %s do not reach the cluster DNS: %s".formatted(target.host(), step.because()));
    }

    /** Returns whether a name appears to be external: it contains neither a namespace nor a Service name. */
    private boolean isForeign(String name) {
        List<String> labels = List.of(name.split("\\."));
        return labels.size() > 1
                && !labels.contains("svc")
                && !(labels.size() == 2 && network.hasNamespace(labels.get(1)))
                && governingService(name).isEmpty();
    }

    /** Returns the Service that a name such as {@code web-0.peers} belongs to. */
    private Optional<Service> governingService(String name) {
        int dot = name.indexOf('.');
        return dot < 0 ? Optional.empty() : service(name.substring(dot + 1));
    }

    private String unknownName() {
        Key desired = key(target.host());
        Service governing = governingService(target.host()).orElse(null);
        if (governing != null && !network.hasNamespace(Objects.requireNonNullElse(desired.namespace(), ""))) {
            return "no ready endpoint of Service %s has the name %s".formatted(Key.of(governing), desired.name());
        }
        Service existing = network.service(desired).orElse(null);
        if (existing != null) {
            return "Service %s is headless, and none of its endpoints is ready: %s"
                    .formatted(desired, new MissingEndpoints(network).reason(existing));
        }
        String others = network.namespacesWithService(desired.name()).stream()
                .map(namespace -> desired.name() + "." + namespace)
                .collect(joining(", "));
        return "there is no Service " + desired + (others.isEmpty() ? "" : "; did you mean " + others);
    }

    private Key key(String name) {
        String[] labels = name.split("\\.");
        return new Key(labels.length > 1 ? labels[1] : connectionSource.namespace(), labels[0]);
    }

    private Optional<Service> service(String name) {
        return network.service(key(name));
    }

    /**
     * Resolves a Service without DNS, for clients that do not use the cluster DNS and for explicit Service references.
     */
    private List<Branch> byName(String name) {
        Service service = service(name).orElse(null);
        if (service == null) {
            return ConnectionSource.pod(name, connectionSource.namespace(), network)
                    .map(this::toPod)
                    .orElseThrow(() -> new ConnectionException("there is no Service or pod " + key(name)));
        }
        if (Frontend.isAlias(service)) {
            pass(
                    "Service",
                    "%s is an alias for %s"
                            .formatted(key(name), service.getSpec().getExternalName()));
            return toOutside(null);
        }
        if (Frontend.isHeadless(service)) {
            return deadEnd(
                    "Service",
                    "%s is headless: its endpoints can be found only through the cluster DNS".formatted(key(name)));
        }
        return connectionSource.side() != Origin.OUTSIDE
                ? toService(service, EntryPoint.CLUSTER_IP)
                : entrance(service)
                        .map(entryPoint -> toService(service, entryPoint))
                        .orElseGet(() -> deadEnd(
                                "Service", "%s is of type ClusterIP: it has no external address".formatted(key(name))));
    }

    private static Optional<EntryPoint> entrance(Service service) {
        if (!IpAddresses.ofBalancer(service).isEmpty()) {
            return Optional.of(EntryPoint.LOAD_BALANCER);
        }
        if (!IpAddresses.external(service).isEmpty()) {
            return Optional.of(EntryPoint.EXTERNAL_IP);
        }
        return Frontend.of(service).stream().anyMatch(each -> each.nodePort() > 0)
                ? Optional.of(EntryPoint.NODE_PORT)
                : Optional.empty();
    }

    private List<Branch> toAddress(Ip ip) {
        String address = ip.toString();
        List<Service> services = network.servicesAt(address);
        if (!services.isEmpty()) {
            Service service = services.stream()
                    .filter(each -> frontend(each).isPresent())
                    .findFirst()
                    .orElse(services.getFirst());
            EntryPoint entryPoint = IpAddresses.ofCluster(service).contains(address)
                    ? EntryPoint.CLUSTER_IP
                    : IpAddresses.external(service).contains(address)
                            ? EntryPoint.EXTERNAL_IP
                            : EntryPoint.LOAD_BALANCER;
            return entryPoint == EntryPoint.CLUSTER_IP && connectionSource.side() == Origin.OUTSIDE
                    ? deadEnd(
                            "Service",
                            "%s is the ClusterIP of %s: it is not routable from outside the cluster"
                                    .formatted(address, Key.of(service)))
                    : toService(service, entryPoint);
        }
        return network.nodeAt(address)
                .map(node -> toNode(node, address))
                .or(() -> network.podAt(address).map(this::toPod))
                .orElseGet(() -> target.isUrl() && hasIngressFor(target.host())
                        ? throughIngress(new IngressMatcher(network))
                        : toOutside(ip));
    }

    private List<Branch> toNode(Node node, String address) {
        int port = number("specify the node's port as a number");
        Optional<Frontend> frontend = network.servicesOnNodePort(port).stream()
                .flatMap(each -> Frontend.of(each).stream())
                .filter(each -> each.nodePort() == port && each.protocol().equals(protocol))
                .findFirst();
        if (frontend.isPresent()) {
            return deliver(frontend.get(), EntryPoint.NODE_PORT, Viewpoint.of(node));
        }
        Optional<Pod> pod = network.podsOnNetworkOf(node.getMetadata().getName()).stream()
                .filter(each -> DestinationPort.declared(each)
                        .anyMatch(declared -> declared.getContainerPort() == port
                                && DestinationPort.protocol(declared).equals(protocol)))
                .findFirst();
        if (pod.isPresent()) {
            return List.of(endpointCheck.at(connectionSource.peer(), pod.get(), port, address + ":" + port));
        }
        steps.add(endpointCheck.egress(
                connectionSource.peer(), Peer.of(node), new DestinationPort(port, protocol, List.of())));
        steps.add(new Step(
                "Node",
                Result.UNSURE,
                "no Service has the node port %d, and no pod on the node's network declares it".formatted(port)));
        return List.of();
    }

    private List<Branch> toPod(Pod pod) {
        String address = IpAddresses.of(pod).stream().findFirst().orElse(null);
        if (address == null) {
            return deadEnd("Pod", Key.of(pod) + " has no address yet");
        }
        if (connectionSource.side() == Origin.OUTSIDE) {
            steps.add(new Step("Pod", Result.UNSURE, "pod IPs are usually not routable from outside the cluster"));
        }
        int port = portOf(pod);
        return List.of(endpointCheck.at(
                connectionSource.peer(),
                pod,
                port,
                (address.contains(":") ? "[" + address + "]" : address) + ":" + port));
    }

    private int portOf(Pod pod) {
        if (target.number() != null) {
            return target.number();
        }
        List<ContainerPort> declared = DestinationPort.declared(pod)
                .filter(each -> DestinationPort.protocol(each).equals(protocol))
                .filter(each -> target.port().isEmpty() || target.port().equals(each.getName()))
                .toList();
        if (declared.size() == 1) {
            return declared.getFirst().getContainerPort();
        }
        throw new ConnectionException(
                target.port().isEmpty()
                        ? "specify a port of pod %s, as in %s:80".formatted(Key.of(pod), target.host())
                        : "no container of pod %s has a port named %s".formatted(Key.of(pod), target.port()));
    }

    private int number(String fallback) {
        if (target.number() == null) {
            throw new ConnectionException(fallback + ", as in " + target.host() + ":80");
        }
        return target.number();
    }

    /** @param ip null if only a name is known */
    private List<Branch> toOutside(@Nullable Ip ip) {
        Peer existing = new Peer.Outside(ip);
        if (connectionSource.side() == Origin.OUTSIDE) {
            throw new ConnectionException(target.host() + " is not in the cluster");
        }
        if (ip != null) {
            pass("Address", ip + " is not a cluster address");
        }
        steps.add(endpointCheck.egress(
                connectionSource.peer(), existing, new DestinationPort(number("specify a port"), protocol, List.of())));
        return List.of();
    }

    private Optional<Frontend> frontend(Service service) {
        List<Frontend> all = Frontend.of(service).stream()
                .filter(each -> each.protocol().equals(protocol))
                .toList();
        if (target.port().isEmpty()) {
            if (all.stream().map(Frontend::port).distinct().count() > 1) {
                throw new ConnectionException(
                        "specify a port of Service %s: %s".formatted(Key.of(service), MissingEndpoints.ports(service)));
            }
            return all.stream().findFirst();
        }
        Ip ip = target.ip();
        return all.stream()
                .filter(each -> ip == null || each.six() == ip.isV6())
                .filter(each -> target.number() == null
                        ? each.portName().equals(target.port())
                        : each.port().getPort().equals(target.number()))
                .findFirst();
    }

    private List<Branch> toService(Service service, EntryPoint entryPoint) {
        Frontend frontend = frontend(service).orElse(null);
        if (frontend == null) {
            return deadEnd(
                    "Service",
                    "%s has no port %s/%s, only %s"
                            .formatted(Key.of(service), target.port(), protocol, MissingEndpoints.ports(service)));
        }
        return deliver(
                frontend,
                entryPoint,
                connectionSource.side() == Origin.OUTSIDE ? entry(frontend) : connectionSource.viewpoint(network));
    }

    /** Returns the entry node for an external client, preferring one with an endpoint. */
    private Viewpoint entry(Frontend frontend) {
        List<ServiceEndpoint> all = ServiceEndpoint.of(frontend, network.slicesOf(frontend.key()));
        List<Viewpoint> nodes = network.nodes().stream().map(Viewpoint::of).toList();
        return nodes.stream()
                .filter(node -> all.stream()
                        .anyMatch(each -> each.ready() && each.node().equals(node.node())))
                .findFirst()
                .or(() -> nodes.stream().findFirst())
                .orElse(Viewpoint.ANY);
    }

    private List<Branch> deliver(Frontend frontend, EntryPoint entryPoint, Viewpoint at) {
        List<ServiceEndpoint> all = ServiceEndpoint.of(frontend, network.slicesOf(frontend.key()));
        entry = Optional.of(new ConnectionTrace.Entry(at, frontend));
        pass(
                "Service",
                "port %d/%s of %s, through its %s%s"
                        .formatted(
                                frontend.port().getPort(),
                                protocol,
                                frontend.key(),
                                entryPoint,
                                entryPoint == EntryPoint.NODE_PORT ? " " + frontend.nodePort() : ""));
        return switch (ProxyDecision.of(
                frontend, entryPoint, connectionSource.side(), connectionSource.address(), all, at)) {
            case ProxyDecision.Rejected ignored ->
                deadEnd("Endpoints", "refused: " + new MissingEndpoints(network).reason(frontend.service()));
            case ProxyDecision.Dropped dropped -> {
                steps.add(new Step("Endpoints", Result.DROPS, "no response: " + dropped.reason()));
                yield List.of();
            }
            case ProxyDecision.Sent sent -> {
                pass("Endpoints", choice(frontend, sent, all.size()));
                yield sent.to().stream()
                        .map(each -> endpointCheck.at(connectionSource.peer(), each))
                        .toList();
            }
        };
    }

    private String choice(Frontend frontend, ProxyDecision.Sent sent, int all) {
        List<String> parts = new ArrayList<>();
        parts.add(
                ConnectionTrace.abbreviate(sent.to().stream().map(ServiceEndpoint::toString).toList())
                        + (sent.to().size() < all
                                ? " (%d of %d endpoints)".formatted(sent.to().size(), all)
                                : ""));
        if (!sent.reason().isEmpty()) {
            parts.add(sent.reason());
        }
        if (sent.masqueraded() && connectionSource.side() == Origin.OUTSIDE) {
            parts.add("the source IP is masqueraded as a node's address");
        }
        if (frontend.affinity() > 0 && sent.to().size() > 1) {
            parts.add("sessionAffinity: a client keeps its endpoint for %d s".formatted(frontend.affinity()));
        }
        return String.join("; ", parts);
    }

    private boolean hasIngressFor(String host) {
        return !(new IngressMatcher(network).route(new Request(false, host, target.path()))
                instanceof IngressRoute.NoMatch);
    }

    private List<Branch> throughIngress(IngressMatcher matcher) {
        boolean secure = target.scheme().equals("https");
        if (secure) {
            IngressCertificate certificate = IngressCertificate.of(target.host(), network, secrets);
            steps.add(
                    certificate.problem().isEmpty()
                            ? new Step("TLS", Result.PASSES, "the certificate is in the Secret " + certificate.secret())
                            : new Step("TLS", Result.UNSURE, certificate.problem()));
        }
        IngressRoute route = matcher.route(new Request(secure, target.host(), target.path()));
        return switch (route) {
            case IngressRoute.NoMatch noMatch -> deadEnd("Ingress", noMatch.because());
            case IngressRoute.Blocked blocked -> deadEnd("Ingress", blocked.toString());
            case IngressRoute.ToResource resource -> {
                steps.add(new Step("Ingress", Result.UNSURE, resource.toString()));
                yield List.of();
            }
            case IngressRoute.ToService service -> behindIngress(service);
        };
    }

    private List<Branch> behindIngress(IngressRoute.ToService route) {
        Service service = network.service(route.service()).orElse(null);
        String pathNote = route.path().equals(target.path()) ? "" : ", as " + route.path();
        if (service == null) {
            return deadEnd("Ingress", route + ", which does not exist");
        }
        pass("Ingress", route + pathNote);
        List<Peer> controllers = controllers(route.ingress());
        Peer controller = controllers.isEmpty() ? new Peer.Outside(null) : controllers.getFirst();
        if (connectionSource.side() == Origin.POD) {
            steps.add(endpointCheck.egress(
                    connectionSource.peer(),
                    controller,
                    new DestinationPort(number("specify a port"), protocol, List.of())));
        }
        Frontend frontend = frontend(service, route.backend());
        if (frontend == null) {
            return deadEnd(
                    "Service",
                    "%s does not have the port that the Ingress specifies, only %s"
                            .formatted(Key.of(service), MissingEndpoints.ports(service)));
        }
        List<ServiceEndpoint> all = ServiceEndpoint.of(frontend, network.slicesOf(frontend.key()));
        if (!(ProxyDecision.of(frontend, EntryPoint.CLUSTER_IP, Origin.NODE, null, all, Viewpoint.ANY)
                instanceof ProxyDecision.Sent sent)) {
            return deadEnd(
                    "Endpoints", "the controller responds with 503: " + new MissingEndpoints(network).reason(service));
        }
        pass(
                "Endpoints",
                choice(frontend, sent, all.size())
                        + (controllers.isEmpty()
                                ? "; the controller's pods are unknown, so it is treated as external"
                                : "; proxied by the controller " + controller));
        return sent.to().stream()
                .map(each -> endpointCheck.at(controller, each))
                .toList();
    }

    private static @Nullable Frontend frontend(Service service, IngressServiceBackend backend) {
        return Frontend.of(service).stream()
                .filter(each -> backend.getPort() != null
                        && (backend.getPort().getNumber() == null
                                ? each.portName().equals(backend.getPort().getName())
                                : each.port().getPort().equals(backend.getPort().getNumber())))
                .findFirst()
                .orElse(null);
    }

    /** Returns the Ingress controller pods behind an Ingress's address. */
    private List<Peer> controllers(Key ingress) {
        return network.ingresses().stream()
                .filter(each -> Key.of(each).equals(ingress))
                .flatMap(ConnectionTracer::addresses)
                .flatMap(address -> network.servicesAt(address).stream())
                .flatMap(service -> network.slicesOf(Key.of(service)).stream())
                .flatMap(slice -> slice.getEndpoints().stream())
                .flatMap(endpoint -> endpoint.getAddresses().stream())
                .flatMap(address -> network.podAt(address).stream())
                .map(Peer::of)
                .toList();
    }

    private static Stream<String> addresses(Ingress ingress) {
        return ingress.getStatus() == null || ingress.getStatus().getLoadBalancer() == null
                ? Stream.empty()
                : ingress.getStatus().getLoadBalancer().getIngress().stream()
                        .map(each -> each.getIp())
                        .filter(Objects::nonNull);
    }

    private void pass(String name, String reason) {
        steps.add(new Step(name, Result.PASSES, reason));
    }

    private List<Branch> deadEnd(String name, String reason) {
        steps.add(new Step(name, Result.ENDS, reason));
        return List.of();
    }
}
