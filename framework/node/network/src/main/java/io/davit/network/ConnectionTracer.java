package io.davit.network;

import static java.util.stream.Collectors.joining;

import io.davit.model.name.Ip;
import io.davit.network.ConnectionTrace.Branch;
import io.davit.network.Step.Result;
import io.davit.network.dns.ClusterDnsZone;
import io.davit.network.dns.DnsResponse.Outcome;
import io.davit.network.dns.PodResolverConfig;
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

    private final NetworkState networkState;
    private final Function<Key, Optional<Secret>> secretLookup;
    private final ConnectionSource connectionSource;
    private final ConnectionTarget target;
    private final String protocol;
    private final EndpointChecker endpointChecker;
    private final ClusterDnsZone dnsZone;
    private final List<Step> steps = new ArrayList<>();
    private Optional<ConnectionTrace.Entry> entry = Optional.empty();

    ConnectionTracer(
            NetworkState networkState,
            Function<Key, Optional<Secret>> secretLookup,
            ConnectionSource connectionSource,
            ConnectionTarget target,
            String protocol) {
        this.networkState = networkState;
        this.secretLookup = secretLookup;
        this.connectionSource = connectionSource;
        this.target = target;
        this.protocol = protocol;
        this.endpointChecker = new EndpointChecker(networkState, protocol);
        this.dnsZone = new ClusterDnsZone(networkState);
    }

    /**
     * Traces the connection.
     *
     * @param to the destination, as the user wrote it
     */
    ConnectionTrace trace(String to) {
        List<Branch> branches = traceBranches();
        return new ConnectionTrace(connectionSource.toString(), to, steps, branches, entry);
    }

    /** Traces a request whose destination is known to be an Ingress host. */
    ConnectionTrace traceIngressRequest(IngressMatcher matcher) {
        List<Branch> branches = traceThroughIngress(matcher);
        return new ConnectionTrace(connectionSource.toString(), target.host() + target.path(), steps, branches, entry);
    }

    private List<Branch> traceBranches() {
        Ip ip = target.ip();
        if (ip != null) {
            return traceToAddress(ip);
        }
        int slash = target.host().indexOf('/');
        if (slash > 0) {
            String kind = target.host().substring(0, slash);
            return kind.equals("service") || kind.equals("svc")
                    ? traceByServiceName(target.host().substring(slash + 1))
                    : ConnectionSource.findPod(target.host(), connectionSource.namespace(), networkState)
                            .map(this::traceToPod)
                            .orElseThrow(() -> new ConnectionException("there is no pod " + target.host()));
        }
        if (connectionSource.pod() != null) {
            return traceViaDns(connectionSource.pod());
        }
        return target.isUrl() && findService(target.host()).isEmpty()
                ? traceThroughIngress(new IngressMatcher(networkState))
                : traceByServiceName(target.host());
    }

    private List<Branch> traceViaDns(Pod pod) {
        PodResolverConfig resolver = PodResolverConfig.of(pod);
        PodResolverConfig.Resolution found = resolver.resolve(target.host(), dnsZone);
        boolean outside = found.outcome() == Outcome.OUT_OF_ZONE && isOutsideClusterDomain(target.host());
        if (found.outcome() != Outcome.KNOWN && !outside) {
            Optional<Pod> targetPod =
                    ConnectionSource.findPod(target.host(), connectionSource.namespace(), networkState);
            if (targetPod.isPresent()) {
                addPassedStep(
                        "Name", "pods have no short name in DNS: using the address of pod " + Key.of(targetPod.get()));
                return traceToPod(targetPod.get());
            }
        }
        if (!resolver.usesClusterDns() && !outside) {
            return addFailedStep(
                    Step.DNS,
                    "the pod uses its node's resolver, which cannot resolve cluster names: set its dnsPolicy to "
                            + (IpAddresses.isHostNetwork(pod) ? "ClusterFirstWithHostNet" : "ClusterFirst"));
        }
        Optional<String> dnsFailure = resolver.usesClusterDns() ? findDnsFailure() : Optional.empty();
        if (dnsFailure.isPresent()) {
            return addFailedStep(Step.DNS, dnsFailure.get());
        }
        if (outside) {
            if (target.isUrl() && hasIngressFor(target.host())) {
                return traceThroughIngress(new IngressMatcher(networkState));
            }
            addPassedStep(Step.DNS, target.host() + " is not a cluster DNS name");
            return traceToExternal(null);
        }
        if (found.outcome() != Outcome.KNOWN) {
            return addFailedStep(Step.DNS, unknownNameMessage());
        }
        return traceToResolvedAddress(found);
    }

    private List<Branch> traceToResolvedAddress(PodResolverConfig.Resolution found) {
        if (!found.cnameTarget().isEmpty()) {
            addPassedStep(Step.DNS, "%s is an alias for %s".formatted(found.name(), found.cnameTarget()));
            return traceToExternal(null);
        }
        addPassedStep(
                Step.DNS, "%s resolves to %s".formatted(found.name(), ConnectionTrace.abbreviate(found.addresses())));
        Service service = ClusterDnsZone.parseServiceKey(found.name())
                .flatMap(networkState::service)
                .orElse(null);
        if (service != null && IpAddresses.clusterIps(service).containsAll(found.addresses())) {
            return traceToService(service, EntryPoint.CLUSTER_IP);
        }
        List<Branch> branches = new ArrayList<>();
        for (String address : found.addresses()) {
            branches.addAll(traceToAddress(Objects.requireNonNull(Ip.lenient(address))));
        }
        return branches;
    }

    /** Returns why the client cannot reach the cluster DNS; empty if it can, or if there is none. */
    private Optional<String> findDnsFailure() {
        Service dns = networkState.service(ClusterDnsZone.DNS_SERVICE_KEY).orElse(null);
        if (dns == null) {
            return Optional.empty();
        }
        EndpointChecker dnsCheck = new EndpointChecker(networkState, "UDP");
        List<ServiceEndpoint> servers = Frontend.of(dns).stream()
                .filter(each -> each.protocol().equals("UDP"))
                .flatMap(each ->
                        ServiceEndpoint.of(each, networkState.slicesOf(ClusterDnsZone.DNS_SERVICE_KEY)).stream())
                .toList();
        if (servers.isEmpty() || servers.stream().anyMatch(each -> dnsCheck.isAllowed(connectionSource.peer(), each))) {
            return Optional.empty();
        }
        return dnsCheck.check(connectionSource.peer(), servers.getFirst())
                .failedStep()
                .map(step ->
                        "queries for %s do not reach the cluster DNS: %s".formatted(target.host(), step.because()));
    }

    /** Returns whether a name appears to be external: it contains neither a namespace nor a Service name. */
    private boolean isOutsideClusterDomain(String name) {
        List<String> labels = List.of(name.split("\\."));
        return labels.size() > 1
                && !labels.contains("svc")
                && !(labels.size() == 2 && networkState.hasNamespace(labels.get(1)))
                && findGoverningService(name).isEmpty();
    }

    /** Returns the Service that a name such as {@code web-0.peers} belongs to. */
    private Optional<Service> findGoverningService(String name) {
        int dot = name.indexOf('.');
        return dot < 0 ? Optional.empty() : findService(name.substring(dot + 1));
    }

    private String unknownNameMessage() {
        Key desired = serviceKey(target.host());
        Service governing = findGoverningService(target.host()).orElse(null);
        if (governing != null && !networkState.hasNamespace(Objects.requireNonNullElse(desired.namespace(), ""))) {
            return "no ready endpoint of Service %s has the name %s".formatted(Key.of(governing), desired.name());
        }
        Service existing = networkState.service(desired).orElse(null);
        if (existing != null) {
            return "Service %s is headless, and none of its endpoints is ready: %s"
                    .formatted(desired, new MissingEndpointsDiagnoser(networkState).explain(existing));
        }
        String others = networkState.namespacesWithService(desired.name()).stream()
                .map(namespace -> desired.name() + "." + namespace)
                .collect(joining(", "));
        return "there is no Service " + desired + (others.isEmpty() ? "" : "; did you mean " + others);
    }

    private Key serviceKey(String name) {
        String[] labels = name.split("\\.");
        return new Key(labels.length > 1 ? labels[1] : connectionSource.namespace(), labels[0]);
    }

    private Optional<Service> findService(String name) {
        return networkState.service(serviceKey(name));
    }

    /**
     * Resolves a Service without DNS, for clients that do not use the cluster DNS and for explicit Service references.
     */
    private List<Branch> traceByServiceName(String name) {
        Service service = findService(name).orElse(null);
        if (service == null) {
            return ConnectionSource.findPod(name, connectionSource.namespace(), networkState)
                    .map(this::traceToPod)
                    .orElseThrow(() -> new ConnectionException("there is no Service or pod " + serviceKey(name)));
        }
        if (Frontend.isAlias(service)) {
            addPassedStep(
                    "Service",
                    "%s is an alias for %s"
                            .formatted(serviceKey(name), service.getSpec().getExternalName()));
            return traceToExternal(null);
        }
        if (Frontend.isHeadless(service)) {
            return addFailedStep(
                    "Service",
                    "%s is headless: its endpoints can be found only through the cluster DNS"
                            .formatted(serviceKey(name)));
        }
        return connectionSource.origin() != Origin.OUTSIDE
                ? traceToService(service, EntryPoint.CLUSTER_IP)
                : findExternalEntryPoint(service)
                        .map(entryPoint -> traceToService(service, entryPoint))
                        .orElseGet(() -> addFailedStep(
                                "Service",
                                "%s is of type ClusterIP: it has no external address".formatted(serviceKey(name))));
    }

    private static Optional<EntryPoint> findExternalEntryPoint(Service service) {
        if (!IpAddresses.loadBalancerIps(service).isEmpty()) {
            return Optional.of(EntryPoint.LOAD_BALANCER);
        }
        if (!IpAddresses.externalIps(service).isEmpty()) {
            return Optional.of(EntryPoint.EXTERNAL_IP);
        }
        return Frontend.of(service).stream().anyMatch(each -> each.nodePort() > 0)
                ? Optional.of(EntryPoint.NODE_PORT)
                : Optional.empty();
    }

    private List<Branch> traceToAddress(Ip ip) {
        String address = ip.toString();
        List<Service> services = networkState.servicesAt(address);
        if (!services.isEmpty()) {
            Service service = services.stream()
                    .filter(each -> findFrontend(each).isPresent())
                    .findFirst()
                    .orElse(services.getFirst());
            EntryPoint entryPoint = IpAddresses.clusterIps(service).contains(address)
                    ? EntryPoint.CLUSTER_IP
                    : IpAddresses.externalIps(service).contains(address)
                            ? EntryPoint.EXTERNAL_IP
                            : EntryPoint.LOAD_BALANCER;
            return entryPoint == EntryPoint.CLUSTER_IP && connectionSource.origin() == Origin.OUTSIDE
                    ? addFailedStep(
                            "Service",
                            "%s is the ClusterIP of %s: it is not routable from outside the cluster"
                                    .formatted(address, Key.of(service)))
                    : traceToService(service, entryPoint);
        }
        return networkState
                .nodeAt(address)
                .map(node -> traceToNode(node, address))
                .or(() -> networkState.podAt(address).map(this::traceToPod))
                .orElseGet(() -> target.isUrl() && hasIngressFor(target.host())
                        ? traceThroughIngress(new IngressMatcher(networkState))
                        : traceToExternal(ip));
    }

    private List<Branch> traceToNode(Node node, String address) {
        int port = requirePortNumber("specify the node's port as a number");
        Optional<Frontend> frontend = networkState.servicesOnNodePort(port).stream()
                .flatMap(each -> Frontend.of(each).stream())
                .filter(each -> each.nodePort() == port && each.protocol().equals(protocol))
                .findFirst();
        if (frontend.isPresent()) {
            return traceToEndpoints(frontend.get(), EntryPoint.NODE_PORT, Viewpoint.of(node));
        }
        Optional<Pod> pod = networkState.podsOnNetworkOf(node.getMetadata().getName()).stream()
                .filter(each -> DestinationPort.containerPorts(each)
                        .anyMatch(declared -> declared.getContainerPort() == port
                                && DestinationPort.protocolOrDefault(declared).equals(protocol)))
                .findFirst();
        if (pod.isPresent()) {
            return List.of(endpointChecker.check(connectionSource.peer(), pod.get(), port, address + ":" + port));
        }
        steps.add(endpointChecker.checkEgress(
                connectionSource.peer(), Peer.of(node), new DestinationPort(port, protocol, List.of())));
        steps.add(new Step(
                "Node",
                Result.UNSURE,
                "no Service has the node port %d, and no pod on the node's network declares it".formatted(port)));
        return List.of();
    }

    private List<Branch> traceToPod(Pod pod) {
        String address = IpAddresses.ipsOf(pod).stream().findFirst().orElse(null);
        if (address == null) {
            return addFailedStep("Pod", Key.of(pod) + " has no address yet");
        }
        if (connectionSource.origin() == Origin.OUTSIDE) {
            steps.add(new Step("Pod", Result.UNSURE, "pod IPs are usually not routable from outside the cluster"));
        }
        int port = resolvePodPort(pod);
        return List.of(endpointChecker.check(
                connectionSource.peer(),
                pod,
                port,
                (address.contains(":") ? "[" + address + "]" : address) + ":" + port));
    }

    private int resolvePodPort(Pod pod) {
        if (target.portNumber() != null) {
            return target.portNumber();
        }
        List<ContainerPort> declared = DestinationPort.containerPorts(pod)
                .filter(each -> DestinationPort.protocolOrDefault(each).equals(protocol))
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

    private int requirePortNumber(String errorMessage) {
        if (target.portNumber() == null) {
            throw new ConnectionException(errorMessage + ", as in " + target.host() + ":80");
        }
        return target.portNumber();
    }

    /** @param ip null if only a name is known */
    private List<Branch> traceToExternal(@Nullable Ip ip) {
        Peer existing = new Peer.ExternalPeer(ip);
        if (connectionSource.origin() == Origin.OUTSIDE) {
            throw new ConnectionException(target.host() + " is not in the cluster");
        }
        if (ip != null) {
            addPassedStep("Address", ip + " is not a cluster address");
        }
        steps.add(endpointChecker.checkEgress(
                connectionSource.peer(),
                existing,
                new DestinationPort(requirePortNumber("specify a port"), protocol, List.of())));
        return List.of();
    }

    private Optional<Frontend> findFrontend(Service service) {
        List<Frontend> all = Frontend.of(service).stream()
                .filter(each -> each.protocol().equals(protocol))
                .toList();
        if (target.port().isEmpty()) {
            if (all.stream().map(Frontend::port).distinct().count() > 1) {
                throw new ConnectionException("specify a port of Service %s: %s"
                        .formatted(Key.of(service), MissingEndpointsDiagnoser.describePorts(service)));
            }
            return all.stream().findFirst();
        }
        Ip ip = target.ip();
        return all.stream()
                .filter(each -> ip == null || each.six() == ip.isV6())
                .filter(each -> target.portNumber() == null
                        ? each.portName().equals(target.port())
                        : each.port().getPort().equals(target.portNumber()))
                .findFirst();
    }

    private List<Branch> traceToService(Service service, EntryPoint entryPoint) {
        Frontend frontend = findFrontend(service).orElse(null);
        if (frontend == null) {
            return addFailedStep(
                    "Service",
                    "%s has no port %s/%s, only %s"
                            .formatted(
                                    Key.of(service),
                                    target.port(),
                                    protocol,
                                    MissingEndpointsDiagnoser.describePorts(service)));
        }
        return traceToEndpoints(
                frontend,
                entryPoint,
                connectionSource.origin() == Origin.OUTSIDE
                        ? selectEntryNode(frontend)
                        : connectionSource.proxyNode(networkState));
    }

    /** Returns the entry node for an external client, preferring one with an endpoint. */
    private Viewpoint selectEntryNode(Frontend frontend) {
        List<ServiceEndpoint> all = ServiceEndpoint.of(frontend, networkState.slicesOf(frontend.key()));
        List<Viewpoint> nodes = networkState.nodes().stream().map(Viewpoint::of).toList();
        return nodes.stream()
                .filter(node -> all.stream()
                        .anyMatch(each -> each.ready() && each.node().equals(node.node())))
                .findFirst()
                .or(() -> nodes.stream().findFirst())
                .orElse(Viewpoint.ANY);
    }

    private List<Branch> traceToEndpoints(Frontend frontend, EntryPoint entryPoint, Viewpoint at) {
        List<ServiceEndpoint> all = ServiceEndpoint.of(frontend, networkState.slicesOf(frontend.key()));
        entry = Optional.of(new ConnectionTrace.Entry(at, frontend));
        addPassedStep(
                "Service",
                "port %d/%s of %s, through its %s%s"
                        .formatted(
                                frontend.port().getPort(),
                                protocol,
                                frontend.key(),
                                entryPoint,
                                entryPoint == EntryPoint.NODE_PORT ? " " + frontend.nodePort() : ""));
        return switch (ProxyDecision.decide(
                frontend, entryPoint, connectionSource.origin(), connectionSource.address(), all, at)) {
            case ProxyDecision.Rejected ignored ->
                addFailedStep(
                        "Endpoints",
                        "connection refused: "
                                + new MissingEndpointsDiagnoser(networkState).explain(frontend.service()));
            case ProxyDecision.Dropped dropped -> {
                steps.add(new Step("Endpoints", Result.DROPS, "no response: " + dropped.reason()));
                yield List.of();
            }
            case ProxyDecision.Forwarded sent -> {
                addPassedStep("Endpoints", describeSelectedEndpoints(frontend, sent, all.size()));
                yield sent.endpoints().stream()
                        .map(each -> endpointChecker.check(connectionSource.peer(), each))
                        .toList();
            }
        };
    }

    private String describeSelectedEndpoints(Frontend frontend, ProxyDecision.Forwarded sent, int all) {
        List<String> parts = new ArrayList<>();
        parts.add(ConnectionTrace.abbreviate(
                        sent.endpoints().stream().map(ServiceEndpoint::toString).toList())
                + (sent.endpoints().size() < all
                        ? " (%d of %d endpoints)".formatted(sent.endpoints().size(), all)
                        : ""));
        if (!sent.reason().isEmpty()) {
            parts.add(sent.reason());
        }
        if (sent.masqueraded() && connectionSource.origin() == Origin.OUTSIDE) {
            parts.add("the source IP is masqueraded as a node's address");
        }
        if (frontend.affinity() > 0 && sent.endpoints().size() > 1) {
            parts.add("sessionAffinity: a client keeps its endpoint for %d s".formatted(frontend.affinity()));
        }
        return String.join("; ", parts);
    }

    private boolean hasIngressFor(String host) {
        return !(new IngressMatcher(networkState).route(new Request(false, host, target.path()))
                instanceof IngressRoute.NoMatch);
    }

    private List<Branch> traceThroughIngress(IngressMatcher matcher) {
        boolean secure = target.scheme().equals("https");
        if (secure) {
            IngressCertificate certificate = IngressCertificate.of(target.host(), networkState, secretLookup);
            steps.add(
                    certificate.problem().isEmpty()
                            ? new Step(
                                    "TLS", Result.PASSES, "the certificate is in the Secret " + certificate.secretKey())
                            : new Step("TLS", Result.UNSURE, certificate.problem()));
        }
        IngressRoute route = matcher.route(new Request(secure, target.host(), target.path()));
        return switch (route) {
            case IngressRoute.NoMatch noMatch -> addFailedStep("Ingress", noMatch.because());
            case IngressRoute.Blocked blocked -> addFailedStep("Ingress", blocked.toString());
            case IngressRoute.HttpsRedirect redirect -> addFailedStep("Ingress", redirect + ": use https://");
            case IngressRoute.ResourceBackend resource -> {
                steps.add(new Step("Ingress", Result.UNSURE, resource.toString()));
                yield List.of();
            }
            case IngressRoute.ToService service -> traceToIngressBackend(service);
        };
    }

    private List<Branch> traceToIngressBackend(IngressRoute.ToService route) {
        Service service = networkState.service(route.service()).orElse(null);
        String pathNote = route.path().equals(target.path()) ? "" : ", as " + route.path();
        if (service == null) {
            return addFailedStep("Ingress", route + ", which does not exist");
        }
        addPassedStep("Ingress", route + pathNote);
        List<Peer> controllers = findIngressControllerPods(route.ingress());
        Peer controller = controllers.isEmpty() ? new Peer.ExternalPeer(null) : controllers.getFirst();
        if (connectionSource.origin() == Origin.POD) {
            steps.add(endpointChecker.checkEgress(
                    connectionSource.peer(),
                    controller,
                    new DestinationPort(requirePortNumber("specify a port"), protocol, List.of())));
        }
        Frontend frontend = findFrontend(service, route.backend());
        if (frontend == null) {
            return addFailedStep(
                    "Service",
                    "%s does not have the port that the Ingress specifies, only %s"
                            .formatted(Key.of(service), MissingEndpointsDiagnoser.describePorts(service)));
        }
        List<ServiceEndpoint> all = ServiceEndpoint.of(frontend, networkState.slicesOf(frontend.key()));
        if (!(ProxyDecision.decide(frontend, EntryPoint.CLUSTER_IP, Origin.NODE, null, all, Viewpoint.ANY)
                instanceof ProxyDecision.Forwarded sent)) {
            return addFailedStep(
                    "Endpoints",
                    "the controller responds with 503: "
                            + new MissingEndpointsDiagnoser(networkState).explain(service));
        }
        addPassedStep(
                "Endpoints",
                describeSelectedEndpoints(frontend, sent, all.size())
                        + (controllers.isEmpty()
                                ? "; the controller's pods are unknown, so it is treated as external"
                                : "; proxied by the controller " + controller));
        return sent.endpoints().stream()
                .map(each -> endpointChecker.check(controller, each))
                .toList();
    }

    private static @Nullable Frontend findFrontend(Service service, IngressServiceBackend backend) {
        return Frontend.of(service).stream()
                .filter(each -> backend.getPort() != null
                        && (backend.getPort().getNumber() == null
                                ? each.portName().equals(backend.getPort().getName())
                                : each.port().getPort().equals(backend.getPort().getNumber())))
                .findFirst()
                .orElse(null);
    }

    /** Returns the Ingress controller pods behind an Ingress's address. */
    private List<Peer> findIngressControllerPods(Key ingress) {
        return networkState.ingresses().stream()
                .filter(each -> Key.of(each).equals(ingress))
                .flatMap(ConnectionTracer::loadBalancerIps)
                .flatMap(address -> networkState.servicesAt(address).stream())
                .flatMap(service -> networkState.slicesOf(Key.of(service)).stream())
                .flatMap(slice -> slice.getEndpoints().stream())
                .flatMap(endpoint -> endpoint.getAddresses().stream())
                .flatMap(address -> networkState.podAt(address).stream())
                .map(Peer::of)
                .toList();
    }

    private static Stream<String> loadBalancerIps(Ingress ingress) {
        return ingress.getStatus() == null || ingress.getStatus().getLoadBalancer() == null
                ? Stream.empty()
                : ingress.getStatus().getLoadBalancer().getIngress().stream()
                        .map(each -> each.getIp())
                        .filter(Objects::nonNull);
    }

    private void addPassedStep(String name, String reason) {
        steps.add(new Step(name, Result.PASSES, reason));
    }

    private List<Branch> addFailedStep(String name, String reason) {
        steps.add(new Step(name, Result.ENDS, reason));
        return List.of();
    }
}
