package io.davit.app.up.flags;

import io.davit.app.cli.Problem;
import io.davit.app.cluster.Invitation;
import io.davit.app.cluster.MemberDirectory;
import io.davit.app.cluster.MemberSettings;
import io.davit.app.cluster.Programs;
import io.davit.app.server.Launch;
import io.davit.app.server.Reach;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Whether a server belongs to a cluster that keeps its objects on an etcd of its own. The flags for joining are those of {@code kubeadm join}. */
public final class ClusterFlags {

    @Option(
            names = "--cluster",
            description = "Begins a cluster that other machines can join: starts an etcd, and prints the line to type"
                    + " there.")
    private boolean begin;

    @Option(
            names = "--join",
            paramLabel = "HOST:PORT",
            description = "Joins the cluster of this server, which has printed the whole line.")
    private @Nullable String join;

    @Option(names = "--token", paramLabel = "TOKEN", description = "With --join: lets this machine in.")
    private String token = "";

    @Option(
            names = "--discovery-token-ca-cert-hash",
            paramLabel = "HASH",
            description = "With --join: the cluster's authority, so that no other server is believed.")
    private String authority = "";

    @Option(
            names = "--certificate-key",
            paramLabel = "KEY",
            description = "With --join: opens the certificates that all servers have in common (default: the variable "
                    + Invitation.KEY_VARIABLE + ", which other users of this machine can't read).")
    private String key = "";

    @Option(
            names = "--replace",
            paramLabel = "NAME",
            description = "With --join: takes the place of this member, which is lost for good.")
    private String replaced = "";

    @Option(
            names = "--force-new-cluster",
            description = "Goes on with the objects of this member alone: the others are lost for good, and too many to"
                    + " be replaced.")
    private boolean alone;

    @Option(
            names = "--etcd-program",
            paramLabel = "FILE",
            description = "The etcd to start for a member of a cluster (default: the one on the PATH).")
    private @Nullable Path program;

    boolean isAsked() {
        return begin || alone || join != null;
    }

    /** What the member is started with; null for a server that is none. */
    @Nullable
    MemberSettings read(Path data, Reach reach) {
        boolean known = MemberDirectory.isOne(data);
        if (join == null && Stream.of(token, authority, key, replaced).anyMatch(each -> !each.isEmpty())) {
            throw new Problem("--token, --certificate-key and --replace are for joining a cluster: --join is missing");
        }
        if (begin && join != null) {
            throw new Problem("--cluster begins a cluster, and --join joins one: give one of them");
        }
        if (alone && !known) {
            throw new Problem("--force-new-cluster is for a member of a cluster, and " + data + " has none");
        }
        if (!known && !isAsked()) {
            return null;
        }
        if (known) {
            requireReachable(new MemberDirectory(data).address(), reach);
        }
        Invitation invitation = join == null || known ? null : Invitation.of(join, token, authority, key());
        String address = reach.advertised().isEmpty() ? reach.bind() : reach.advertised();
        return new MemberSettings(
                Programs.etcd(program), reach.bind(), Launch.hosts(reach), address, invitation, replaced, alone);
    }

    private String key() {
        return key.isEmpty() ? System.getenv().getOrDefault(Invitation.KEY_VARIABLE, "") : key;
    }

    /** The others go on using the address that the member had first. */
    private static void requireReachable(InetAddress address, Reach reach) {
        if (!address.isLoopbackAddress()
                && reach.isLocal()
                && reach.advertised().isEmpty()) {
            throw new Problem("the other members reach this one at " + address.getHostAddress()
                    + ": start it with the same options as before, such as --bind-address 0.0.0.0");
        }
    }

    void tellHowToJoin(PrintWriter out, Path data, Path kubeconfig) {
        if (begin) {
            out.println();
            try {
                out.println(lines(new MemberDirectory(data).invite(kubeconfig)));
            } catch (RuntimeException e) { // whatever it is, the server itself runs
                out.println(
                        "No other server can join yet (" + Problem.describe(e) + "): ./davit member add tries again");
            }
            out.flush();
        }
    }

    /** What to type where another server is to join. */
    public static String lines(Invitation invitation) {
        return invitation.isLocal()
                ? "Another server on this machine joins within two hours by\n\n  " + invitation.command()
                        + " --data .davit-2 --port 0\n\nOther machines can join when it is started with --bind-address"
                        + " 0.0.0.0."
                : "Another machine joins within two hours by\n\n  " + invitation.command()
                        + " --bind-address 0.0.0.0\n";
    }
}
