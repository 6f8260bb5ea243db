package io.davit.app.up.flags;

import io.davit.admin.membership.MemberSettings;
import io.davit.apiserver.DavitServerOptions;
import io.davit.app.cli.CommandException;
import io.davit.app.server.ServerAddresses;
import io.davit.app.server.SharedStoreSettings;
import io.davit.operator.runtime.leaderelection.LeaseTimes;
import io.davit.storage.etcd.EtcdOptions;
import java.io.PrintWriter;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;

/** The options for sharing a store with other servers. */
public final class SharedStoreFlags {

    @Mixin
    private EtcdFlags etcdFlags = new EtcdFlags();

    @Mixin
    private PostgresqlFlags postgresqlFlags = new PostgresqlFlags();

    @Mixin
    private ClusterFlags clusterFlags = new ClusterFlags();

    @Mixin
    private LeaderElectionFlags leaderElectionFlags = new LeaderElectionFlags();

    /**
     * @param data the data directory; null for an in-memory server
     * @return null for a standalone server
     */
    public @Nullable SharedStoreSettings toSharedStoreSettings(@Nullable Path data, ServerAddresses serverAddresses) {
        EtcdOptions external = etcdFlags.toEtcdOptions();
        SharedStoreSettings.Postgresql postgresql = postgresqlFlags.toSettings();
        if (postgresql != null && (external != null || clusterFlags.isClusterRequested() || data == null)) {
            throw new CommandException(
                    "--postgresql-url cannot be combined with --etcd-servers, --cluster, --join or --in-memory");
        }
        if (external != null && clusterFlags.isClusterRequested()) {
            throw new CommandException("--cluster and --join start their own etcd: omit --etcd-servers");
        }
        if (data == null && external != null) {
            throw new CommandException("--in-memory and --etcd-servers are mutually exclusive");
        }
        if (data == null && clusterFlags.isClusterRequested()) {
            throw new CommandException("a cluster member needs persistent storage: omit --in-memory");
        }
        LeaseTimes times = leaderElectionFlags.parseLeaseTimes();
        MemberSettings member = data == null || external != null || postgresql != null
                ? null
                : clusterFlags.toMemberSettings(data, serverAddresses);
        return external == null && member == null && postgresql == null
                ? null
                : new SharedStoreSettings(external, member, postgresql, leaderElectionFlags.toLeaderLeases(times));
    }

    /** Adds the key of the Secrets, for a store in PostgreSQL or a copy of one. */
    public DavitServerOptions withSecretsKey(DavitServerOptions options) {
        return postgresqlFlags.withSecretsKey(options);
    }

    /** Prints the join command, if a new cluster was just created. */
    public void printJoinCommand(PrintWriter out, Path data, Path kubeconfig) {
        clusterFlags.printJoinCommand(out, data, kubeconfig);
    }
}
