package io.davit.app.up.flags;

import io.davit.app.help.OptionGroup;
import io.davit.app.help.OptionGroup.Heading;
import io.davit.storage.etcd.EtcdOptions;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options for storing objects in an external etcd. */
@OptionGroup(Heading.HIGH_AVAILABILITY)
final class EtcdFlags {

    @Option(
            names = "--etcd-servers",
            paramLabel = "URL",
            split = ",",
            description = "Stores objects in this etcd cluster, such as https://10.0.0.1:2379 (default: in the data"
                    + " directory).")
    private List<String> servers = List.of();

    @Mixin
    private EtcdClientFlags clientFlags = new EtcdClientFlags();

    /** Returns the etcd options, or null if etcd is not used. */
    @Nullable
    EtcdOptions toEtcdOptions() {
        return servers.isEmpty() && !clientFlags.isAnySet() ? null : clientFlags.toOptions(servers);
    }
}
