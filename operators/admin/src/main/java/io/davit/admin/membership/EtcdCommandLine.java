package io.davit.admin.membership;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Builds the command line for a member's etcd. All connections use TLS and require a client certificate from the etcd
 * CA.
 */
final class EtcdCommandLine {

    /** The backend quota. Above this size, etcd warns of slow startup. */
    private static final long BACKEND_QUOTA_BYTES = 8L << 30;

    private final Path executable;
    private final MemberFile member;
    private final String bindAddress;
    private final MemberDirectory directory;

    EtcdCommandLine(Path executable, MemberFile member, String bindAddress, MemberDirectory directory) {
        this.executable = executable;
        this.member = member;
        this.bindAddress = bindAddress;
        this.directory = directory;
    }

    /** Returns the data directory flag, which uniquely identifies this etcd process. */
    String dataDirFlag() {
        return "--data-dir=" + dataDirectory();
    }

    Path dataDirectory() {
        return directory.etcdDirectory().resolve("data").toAbsolutePath().normalize();
    }

    /** Returns the command that restarts etcd with its existing data. */
    List<String> restartCommand() {
        List<String> line = new ArrayList<>(List.of(
                executable.toString(),
                dataDirFlag(),
                "--name=" + member.name(),
                "--listen-client-urls=" + listenClientUrls(),
                "--advertise-client-urls=" + member.clientUrl(),
                "--listen-peer-urls="
                        + MemberSettings.httpsUrl(bindAddress, member.peerUrl().getPort()),
                "--initial-advertise-peer-urls=" + member.peerUrl()));
        line.addAll(tlsFlags("", "etcd/server"));
        line.addAll(tlsFlags("peer-", "etcd/peer"));
        line.addAll(List.of(
                "--logger=zap",
                "--log-level=warn",
                "--snapshot-count=10000",
                "--quota-backend-bytes=" + BACKEND_QUOTA_BYTES));
        return line;
    }

    /** Returns the command that keeps the existing data but drops all other members. */
    List<String> forceNewClusterCommand() {
        List<String> line = restartCommand();
        line.add("--force-new-cluster");
        return line;
    }

    /** Returns the command for the first member of a new cluster. */
    List<String> bootstrapCommand(String clusterToken) {
        return commandWithInitialCluster(
                "new", member.name() + "=" + member.peerUrl(), "--initial-cluster-token=" + clusterToken);
    }

    /**
     * @param members the existing cluster's members with their peer URLs
     */
    List<String> joinCommand(String members) {
        return commandWithInitialCluster("existing", members);
    }

    private List<String> commandWithInitialCluster(String state, String members, String... extraFlags) {
        List<String> line = restartCommand();
        line.add("--initial-cluster-state=" + state);
        line.add("--initial-cluster=" + members);
        line.addAll(List.of(extraFlags));
        return line;
    }

    /** Returns the client URLs to listen on. The local API server always connects over loopback. */
    private String listenClientUrls() {
        int port = member.clientUrl().getPort();
        URI all = MemberSettings.httpsUrl(bindAddress, port);
        boolean coversLoopback = Set.of("127.0.0.1", "0.0.0.0", "::", "::1").contains(bindAddress);
        return coversLoopback ? all.toString() : all + "," + MemberSettings.httpsUrl("127.0.0.1", port);
    }

    private List<String> tlsFlags(String prefix, String pair) {
        Path pki = directory.pkiDirectory().toAbsolutePath();
        return List.of(
                "--" + prefix + "cert-file=" + pki.resolve(pair + ".crt"),
                "--" + prefix + "key-file=" + pki.resolve(pair + ".key"),
                "--" + prefix + "trusted-ca-file=" + pki.resolve("etcd/ca.crt"),
                "--" + prefix + "client-cert-auth");
    }
}
