package io.davit.app.up.flags;

import io.davit.admin.membership.MemberSettings;
import io.davit.app.cli.CommandException;
import io.davit.app.server.ServerAddresses;
import io.davit.app.server.SharedStoreSettings;
import io.davit.operator.runtime.lead.LeaseTimes;
import io.davit.storage.etcd.EtcdOptions;
import java.io.PrintWriter;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;

/** The options for sharing a store with other servers. */
public final class SharedStoreFlags {

    @Mixin
    private EtcdFlags etcd = new EtcdFlags();

    @Mixin
    private ClusterFlags cluster = new ClusterFlags();

    @Mixin
    private LeaderElectionFlags leaders = new LeaderElectionFlags();

    /**
     * @param data the data directory; null for an in-memory server
     * @return null for a standalone server
     */
    public @Nullable SharedStoreSettings read(@Nullable Path data, ServerAddresses serverAddresses) {
        EtcdOptions named = etcd.read();
        if (named != null && cluster.isAsked()) {
            throw new CommandException("--cluster and --join start their own etcd: omit --etcd-servers");
        }
        if (data == null && named != null) {
            throw new CommandException("--in-memory and --etcd-servers are mutually exclusive");
        }
        if (data == null && cluster.isAsked()) {
            throw new CommandException("a cluster member needs persistent storage: omit --in-memory");
        }
        LeaseTimes times = leaders.times();
        MemberSettings member = data == null || named != null ? null : cluster.read(data, serverAddresses);
        return named == null && member == null ? null : new SharedStoreSettings(named, member, leaders.leases(times));
    }

    /** Prints the join command, if a new cluster was just created. */
    public void tellHowToJoin(PrintWriter out, Path data, Path kubeconfig) {
        cluster.tellHowToJoin(out, data, kubeconfig);
    }
}
