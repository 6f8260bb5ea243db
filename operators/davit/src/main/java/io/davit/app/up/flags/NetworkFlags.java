package io.davit.app.up.flags;

import io.davit.apiserver.DavitServerOptions;
import io.davit.app.help.OptionGroup;
import io.davit.app.help.OptionGroup.Heading;
import io.davit.app.network.ClusterCidrs;
import io.davit.app.network.HostNetwork;
import io.davit.app.network.StoredCidrs;
import io.davit.model.name.Cidr;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Option;

/** The {@code davit up} options for the address ranges of Services and pods. */
@OptionGroup(Heading.NODES)
final class NetworkFlags {

    @Option(
            names = ClusterCidrs.SERVICE_CIDR_FLAG,
            paramLabel = "CIDR",
            description =
                    "The CIDR range for the Services of a new cluster (default: 10.0.0.0/16, or another if this machine uses that).")
    private @Nullable String serviceCidr;

    @Option(
            names = ClusterCidrs.POD_CIDR_FLAG,
            paramLabel = "CIDR",
            description = "The CIDR range for real pods; each node gets a /24 (default: as at the last start, or "
                    + ClusterCidrs.DEFAULT_POD_CIDR + ").")
    private @Nullable String podCidr;

    private volatile @Nullable ClusterCidrs selectedRanges;

    /** Validates the flags, and returns the settings that choose the ranges once the store is open. */
    UnaryOperator<DavitServerOptions> toCustomizer(boolean realNodes) {
        Optional<Cidr> serviceRange = Optional.ofNullable(serviceCidr).map(ClusterCidrs::parseServiceCidr);
        Optional<Cidr> podRange = Optional.ofNullable(podCidr).map(ClusterCidrs::parsePodCidr);
        if (serviceRange.isPresent() && podRange.isPresent()) {
            new ClusterCidrs(serviceRange.get(), podRange.get()).checkOverlaps(StoredCidrs.NONE, List.of());
        }
        return options -> {
            StoredCidrs stored = StoredCidrs.read(options.store(), options.encryption());
            List<HostNetwork> hostNetworks = HostNetwork.discover();
            ClusterCidrs ranges = ClusterCidrs.resolve(serviceRange, podRange, stored, hostNetworks);
            if (realNodes) {
                ranges.checkOverlaps(stored, hostNetworks).forEach(LoggerFactory.getLogger(NetworkFlags.class)::warn);
            }
            selectedRanges = ranges;
            return options.withServiceClusterIpRange(ranges.services());
        };
    }

    ClusterCidrs ranges() {
        return Objects.requireNonNull(selectedRanges, "the store is not open yet");
    }
}
