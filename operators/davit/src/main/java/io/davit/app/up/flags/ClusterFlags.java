package io.davit.app.up.flags;

import io.davit.admin.membership.Executables;
import io.davit.admin.membership.JoinCredentials;
import io.davit.admin.membership.MemberDirectory;
import io.davit.admin.membership.MemberSettings;
import io.davit.app.cli.CommandException;
import io.davit.app.help.OptionGroup;
import io.davit.app.help.OptionGroup.Heading;
import io.davit.app.server.RunningServer;
import io.davit.app.server.ServerAddresses;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The {@code davit up} options for clusters with stacked etcd. The join flags are named after those of {@code kubeadm
 * join}.
 */
@OptionGroup(Heading.HIGH_AVAILABILITY)
public final class ClusterFlags {

    @Option(
            names = "--cluster",
            description =
                    "Creates a cluster that other machines can join: starts etcd and prints the join command to run"
                            + " there.")
    private boolean init;

    @Option(
            names = "--join",
            paramLabel = "HOST:PORT",
            description = "Joins the cluster of this server, which prints the full join command.")
    private @Nullable String joinAddress;

    @Option(names = "--token", paramLabel = "TOKEN", description = "With --join: the bootstrap token.")
    private String token = "";

    @Option(
            names = "--discovery-token-ca-cert-hash",
            paramLabel = "HASH",
            description = "With --join: the hash of the cluster's CA, used to verify the server.")
    private String caHash = "";

    @Option(
            names = "--certificate-key",
            paramLabel = "KEY",
            description =
                    "With --join: the key that decrypts the shared certificates (default: the environment variable "
                            + JoinCredentials.CERTIFICATE_KEY_ENV_VAR
                            + ", which other users of this machine can't read).")
    private String certificateKey = "";

    @Option(
            names = "--replace",
            paramLabel = "NAME",
            description = "With --join: replaces this permanently lost member.")
    private String replacedMember = "";

    @Option(
            names = "--force-new-cluster",
            description = "Recovers from permanent quorum loss by starting a new cluster from this member's data.")
    private boolean forceNewCluster;

    @Option(
            names = "--etcd-program",
            paramLabel = "FILE",
            description = "The etcd executable for a cluster member (default: etcd on the PATH).")
    private @Nullable Path etcdExecutable;

    private boolean existingMember;

    boolean isClusterRequested() {
        return init || forceNewCluster || joinAddress != null;
    }

    /** Returns the member's settings, or null if the server is not a cluster member. */
    @Nullable
    MemberSettings toMemberSettings(Path data, ServerAddresses serverAddresses) {
        boolean isMember = MemberDirectory.isMemberDirectory(data);
        existingMember = isMember;
        if (joinAddress == null
                && Stream.of(token, caHash, certificateKey, replacedMember).anyMatch(each -> !each.isEmpty())) {
            throw new CommandException("--token, --certificate-key and --replace require --join");
        }
        if (init && joinAddress != null) {
            throw new CommandException("--cluster and --join are mutually exclusive");
        }
        if (forceNewCluster && !isMember) {
            throw new CommandException(
                    "--force-new-cluster requires a cluster member, but " + data + " is not a member's data directory");
        }
        if (!isMember && !isClusterRequested()) {
            return null;
        }
        if (isMember) {
            requireReachable(new MemberDirectory(data).peerAddress(), serverAddresses);
        }
        JoinCredentials joinCredentials = joinAddress == null || isMember
                ? null
                : JoinCredentials.parse(joinAddress, token, caHash, resolveCertificateKey());
        String address = serverAddresses.advertiseAddress().isEmpty()
                ? serverAddresses.bindAddress()
                : serverAddresses.advertiseAddress();
        return new MemberSettings(
                Executables.findEtcd(etcdExecutable),
                serverAddresses.bindAddress(),
                RunningServer.servingHostNames(serverAddresses),
                address,
                joinCredentials,
                replacedMember,
                forceNewCluster);
    }

    private String resolveCertificateKey() {
        return certificateKey.isEmpty()
                ? System.getenv().getOrDefault(JoinCredentials.CERTIFICATE_KEY_ENV_VAR, "")
                : certificateKey;
    }

    /** Checks that the server still listens on the member's original address, which the other members keep using. */
    private static void requireReachable(InetAddress address, ServerAddresses serverAddresses) {
        if (!address.isLoopbackAddress()
                && serverAddresses.isLoopbackOnly()
                && serverAddresses.advertiseAddress().isEmpty()) {
            throw new CommandException("the other members reach this one at " + address.getHostAddress()
                    + ": start it with the same options as before, such as --bind-address 0.0.0.0");
        }
    }

    /** The join command grants full access, so it is created only at the first start, and never for the journal. */
    void printJoinCommand(PrintWriter out, Path data, Path kubeconfig) {
        if (init && (existingMember || isSystemdJournal(Path.of("/proc/self/fd/1"), System.getenv("JOURNAL_STREAM")))) {
            out.println("To join another server, run: ./davit member add --data " + data);
            out.flush();
        } else if (init) {
            out.println();
            try {
                out.println(joinInstructions(new MemberDirectory(data).createJoinCredentials(kubeconfig)));
            } catch (RuntimeException e) { // the server keeps running, whatever the failure
                out.println("No other server can join yet (" + CommandException.describe(e)
                        + "): retry with ./davit member add");
            }
            out.flush();
        }
    }

    /** @param stream the device and inode of the journal's stream, as described in systemd.exec(5) */
    static boolean isSystemdJournal(Path output, @Nullable String stream) {
        try {
            return stream != null
                    && stream.equals(
                            Files.getAttribute(output, "unix:dev") + ":" + Files.getAttribute(output, "unix:ino"));
        } catch (IOException e) {
            return true;
        }
    }

    /** Returns the instructions for joining another server. */
    public static String joinInstructions(JoinCredentials joinCredentials) {
        return joinCredentials.isLoopback()
                ? "To join another server on this machine, run this within two hours:\n\n  "
                        + joinCredentials.joinCommand()
                        + " --data .davit-2 --port 0\n\nTo let other machines join, start this server with --bind-address"
                        + " 0.0.0.0."
                : "To join another machine, run this on it within two hours:\n\n  " + joinCredentials.joinCommand()
                        + " --bind-address 0.0.0.0\n";
    }
}
