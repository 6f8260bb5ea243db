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

/** Whether a server shares its objects with others, and how. */
public final class SharingFlags {

    @Mixin
    private EtcdFlags etcd = new EtcdFlags();

    @Mixin
    private ClusterFlags cluster = new ClusterFlags();

    @Mixin
    private LeaderFlags leaders = new LeaderFlags();

    /**
     * @param data the data directory; null when objects are in memory
     * @return null for a server that has its objects for itself
     */
    public @Nullable Sharing read(@Nullable Path data, Reach reach) {
        EtcdOptions named = etcd.read();
        if (named != null && cluster.isAsked()) {
            throw new Problem("--cluster and --join start an etcd of their own: leave out --etcd-servers");
        }
        if (data == null && named != null) {
            throw new Problem("--in-memory and --etcd-servers name two places for objects: give one");
        }
        if (data == null && cluster.isAsked()) {
            throw new Problem("--in-memory keeps nothing, and a cluster does: leave it out");
        }
        LeaseTimes times = leaders.times();
        MemberSettings member = data == null || named != null ? null : cluster.read(data, reach);
        return named == null && member == null ? null : new Sharing(named, member, leaders.leases(times));
    }

    /** Tells how others join the cluster that was just begun, if one was. */
    public void tellHowToJoin(PrintWriter out, Path data, Path kubeconfig) {
        cluster.tellHowToJoin(out, data, kubeconfig);
    }
}
