package io.davit.app.up.flags;

import io.davit.app.cli.Problem;
import io.davit.app.cluster.MemberSettings;
import io.davit.app.server.Reach;
import io.davit.app.server.Sharing;
import io.davit.operator.runtime.lead.LeaseTimes;
import io.davit.storage.etcd.EtcdOptions;
import java.io.PrintWriter;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;

/** The options for sharing a store with other servers. */
public final class SharingFlags {

    @Mixin
    private EtcdFlags etcd = new EtcdFlags();

    @Mixin
    private ClusterFlags cluster = new ClusterFlags();

    @Mixin
    private LeaderFlags leaders = new LeaderFlags();

    /**
     * @param data the data directory; null for an in-memory server
     * @return null for a standalone server
     */
    public @Nullable Sharing read(@Nullable Path data, Reach reach) {
        EtcdOptions named = etcd.read();
        if (named != null && cluster.isAsked()) {
            throw new Problem("--cluster and --join start their own etcd: omit --etcd-servers");
        }
        if (data == null && named != null) {
            throw new Problem("--in-memory and --etcd-servers are mutually exclusive");
        }
        if (data == null && cluster.isAsked()) {
            throw new Problem("a cluster member needs persistent storage: omit --in-memory");
        }
        LeaseTimes times = leaders.times();
        MemberSettings member = data == null || named != null ? null : cluster.read(data, reach);
        return named == null && member == null ? null : new Sharing(named, member, leaders.leases(times));
    }

    /** Prints the join command, if a new cluster was just created. */
    public void tellHowToJoin(PrintWriter out, Path data, Path kubeconfig) {
        cluster.tellHowToJoin(out, data, kubeconfig);
    }
}
