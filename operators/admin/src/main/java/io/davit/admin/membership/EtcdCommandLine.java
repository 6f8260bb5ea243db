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
    private static final long QUOTA_BYTES = 8L << 30;

    private final Path program;
    private final MemberFile member;
    private final String bind;
    private final MemberDirectory directory;

    EtcdCommandLine(Path program, MemberFile member, String bind, MemberDirectory directory) {
        this.program = program;
        this.member = member;
        this.bind = bind;
        this.directory = directory;
    }

    /** Returns the data directory flag, which uniquely identifies this etcd process. */
    String data() {
        return "--data-dir=" + dataDirectory();
    }

    Path dataDirectory() {
        return directory.etcdDirectory().resolve("data").toAbsolutePath().normalize();
    }

    /** Returns the command that restarts etcd with its existing data. */
    List<String> forRestart() {
        List<String> line = new ArrayList<>(List.of(
                program.toString(),
                data(),
                "--name=" + member.name(),
                "--listen-client-urls=" + clients(),
                "--advertise-client-urls=" + member.client(),
                "--listen-peer-urls=" + MemberSettings.url(bind, member.peer().getPort()),
                "--initial-advertise-peer-urls=" + member.peer()));
        line.addAll(security("", "etcd/server"));
        line.addAll(security("peer-", "etcd/peer"));
        line.addAll(List.of(
                "--logger=zap", "--log-level=warn", "--snapshot-count=10000", "--quota-backend-bytes=" + QUOTA_BYTES));
        return line;
    }

    /** Returns the command that keeps the existing data but drops all other members. */
    List<String> forNewCluster() {
        List<String> line = forRestart();
        line.add("--force-new-cluster");
        return line;
    }

    /** Returns the command for the first member of a new cluster. */
    List<String> first(String cluster) {
        return with("new", member.name() + "=" + member.peer(), "--initial-cluster-token=" + cluster);
    }

    /**
     * @param members the existing cluster's members with their peer URLs
     */
    List<String> forJoin(String members) {
        return with("existing", members);
    }

    private List<String> with(String state, String members, String... more) {
        List<String> line = forRestart();
        line.add("--initial-cluster-state=" + state);
        line.add("--initial-cluster=" + members);
        line.addAll(List.of(more));
        return line;
    }

    /** Returns the client URLs to listen on. The local API server always connects over loopback. */
    private String clients() {
        int port = member.client().getPort();
        URI all = MemberSettings.url(bind, port);
        boolean coversLoopback = Set.of("127.0.0.1", "0.0.0.0", "::", "::1").contains(bind);
        return coversLoopback ? all.toString() : all + "," + MemberSettings.url("127.0.0.1", port);
    }

    private List<String> security(String prefix, String pair) {
        Path pki = directory.certificates().toAbsolutePath();
        return List.of(
                "--" + prefix + "cert-file=" + pki.resolve(pair + ".crt"),
                "--" + prefix + "key-file=" + pki.resolve(pair + ".key"),
                "--" + prefix + "trusted-ca-file=" + pki.resolve("etcd/ca.crt"),
                "--" + prefix + "client-cert-auth");
    }
}
