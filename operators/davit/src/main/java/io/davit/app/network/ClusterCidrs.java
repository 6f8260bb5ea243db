package io.davit.app.network;

import io.davit.app.cli.CommandException;
import io.davit.kinds.codec.YamlBody;
import io.davit.model.name.Cidr;
import io.davit.model.name.Ip;
import io.davit.registry.bootstrap.Bootstrap;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The address ranges of a cluster's Services and pods. */
public record ClusterCidrs(Cidr services, Cidr pods) {

    public static final String SERVICE_CIDR_FLAG = "--service-cluster-ip-range";
    public static final String POD_CIDR_FLAG = "--cluster-cidr";
    public static final String DEFAULT_POD_CIDR = "10.244.0.0/16";

    /** In order of preference. */
    private static final List<Cidr> DEFAULT_SERVICE_CIDRS =
            List.of(Bootstrap.DEFAULT_SERVICE_RANGE, Cidr.of("10.96.0.0/16"), Cidr.of("172.30.0.0/16"));

    private static final int NODE_PREFIX_LENGTH = 24;

    /**
     * Chooses each range from its flag, the stored cluster or the default, in that order. The default for Services avoids
     * the machine's networks; the one for pods is fixed, because the manifests of CNI plugins assume it.
     *
     * @throws CommandException if a flag contradicts the default ServiceCIDR
     */
    public static ClusterCidrs resolve(
            Optional<Cidr> services, Optional<Cidr> pods, StoredCidrs stored, List<HostNetwork> hostNetworks) {
        if (services.isPresent() && stored.serviceCidr().isPresent() && !services.equals(stored.serviceCidr())) {
            throw new CommandException(
                    "%s is %s, but this cluster's ServiceCIDR \"kubernetes\" is %s: omit the flag, or use a new data directory"
                            .formatted(
                                    SERVICE_CIDR_FLAG,
                                    services.get(),
                                    stored.serviceCidr().get()));
        }
        Cidr podRange = pods.or(() -> stored.previousRanges().map(ClusterCidrs::pods))
                .orElseGet(() -> Cidr.of(DEFAULT_POD_CIDR));
        Cidr serviceRange = services.or(stored::serviceCidr)
                .or(() -> stored.previousRanges().map(ClusterCidrs::services))
                .or(() -> firstFreeServiceCidr(podRange, hostNetworks))
                .or(() -> firstFreeServiceCidr(
                        podRange,
                        hostNetworks.stream()
                                .filter(HostNetwork::directlyAttached)
                                .toList()))
                .orElse(Bootstrap.DEFAULT_SERVICE_RANGE);
        return new ClusterCidrs(serviceRange, podRange);
    }

    private static Optional<Cidr> firstFreeServiceCidr(Cidr pods, List<HostNetwork> hostNetworks) {
        return DEFAULT_SERVICE_CIDRS.stream()
                .filter(range -> !range.overlaps(pods)
                        && hostNetworks.stream().map(HostNetwork::range).noneMatch(range::overlaps))
                .findFirst();
    }

    /**
     * Checks that real nodes can use these ranges.
     *
     * @return warnings about overlaps with routes and DNS servers, and about all overlaps of ranges that are already in use
     * @throws CommandException if a range that is new to nodes overlaps the other range or an attached network
     */
    public List<String> checkOverlaps(StoredCidrs stored, List<HostNetwork> hostNetworks) {
        boolean servicesInUse = stored.hasRealNodes() && stored.serviceCidr().isPresent();
        boolean podsInUse = stored.hasRealNodes()
                && stored.previousRanges().map(last -> last.pods.equals(pods)).orElse(true);
        List<String> warnings = new ArrayList<>();
        if (pods.overlaps(services)) {
            failOrWarn(
                    "%s %s overlaps with the addresses of Services, %s".formatted(POD_CIDR_FLAG, pods, services),
                    !(servicesInUse && podsInUse && stored.previousRanges().isPresent()),
                    warnings);
        }
        for (HostNetwork network : hostNetworks) {
            if (services.overlaps(network.range())) {
                failOrWarn(
                        overlapMessage(SERVICE_CIDR_FLAG, services, network),
                        network.directlyAttached() && !servicesInUse,
                        warnings);
            }
            boolean mayBePodRoute =
                    !network.directlyAttached() && network.range().length() >= NODE_PREFIX_LENGTH;
            if (pods.overlaps(network.range()) && !mayBePodRoute) {
                failOrWarn(
                        overlapMessage(POD_CIDR_FLAG, pods, network),
                        network.directlyAttached() && !podsInUse,
                        warnings);
            }
        }
        return warnings;
    }

    private static String overlapMessage(String flag, Cidr range, HostNetwork network) {
        return "the cluster's range %s overlaps this machine's %s, which nodes would not reach: create the cluster with another %s"
                .formatted(range, network.description(), flag);
    }

    private static void failOrWarn(String problem, boolean fatal, List<String> warnings) {
        if (fatal) {
            throw new CommandException(problem);
        }
        warnings.add(problem);
    }

    /** Reads the ranges from the ConfigMap {@code kubeadm-config}; empty unless it has two valid IPv4 ranges. */
    public static Optional<ClusterCidrs> fromKubeadmConfig(JsonNode configMap) {
        try {
            JsonNode networking = YamlBody.read(configMap
                            .at("/data/ClusterConfiguration")
                            .asString("")
                            .getBytes(StandardCharsets.UTF_8))
                    .root()
                    .path("networking");
            return Optional.of(new ClusterCidrs(
                    parseServiceCidr(networking.path("serviceSubnet").asString("")),
                    parsePodCidr(networking.path("podSubnet").asString(""))));
        } catch (YamlBody.InvalidYamlException | CommandException invalid) {
            return Optional.empty();
        }
    }

    /** The smallest range still has a tenth address, which is for cluster DNS. */
    public static Cidr parseServiceCidr(String text) {
        return parse(SERVICE_CIDR_FLAG, text, 28, "10.96.0.0/16");
    }

    public static Cidr parsePodCidr(String text) {
        return parse(POD_CIDR_FLAG, text, NODE_PREFIX_LENGTH, DEFAULT_POD_CIDR);
    }

    private static Cidr parse(String flag, String text, int maxPrefixLength, String example) {
        Cidr range = Cidr.strict(text);
        if (range == null
                || !range.isV4()
                || !range.isNetwork()
                || range.length() < 8
                || range.length() > maxPrefixLength) {
            throw new CommandException("%s must be an IPv4 block from /8 to /%d, such as %s, not \"%s\""
                    .formatted(flag, maxPrefixLength, example, text));
        }
        Ip first = range.network();
        if (first.isUnspecified() || first.isLoopback() || first.isLinkLocalUnicast() || first.isMulticast()) {
            throw new CommandException(
                    "%s %s is reserved: use a private range, such as %s".formatted(flag, text, example));
        }
        return range;
    }
}
