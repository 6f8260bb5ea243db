package io.davit.app.member;

import io.davit.admin.membership.MemberDirectory;
import io.davit.app.cli.CommandException;
import io.davit.app.cli.Logging;
import io.davit.app.cli.TextTable;
import io.davit.app.up.flags.ClusterFlags;
import io.davit.storage.etcd.membership.Belonging;
import io.davit.storage.etcd.membership.Membership;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code davit member}: manages the servers of a cluster with stacked etcd. */
@Command(
        name = "member",
        description = "Lists, adds and removes the members of a cluster.",
        footer = {"", "The server that uses the data directory must be running."},
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "list|add|remove")
public final class MemberCommand implements Runnable {

    private static final String DATA_OPTION_DESCRIPTION = "The data directory (default: .davit).";
    private static final String DEFAULT_DATA_DIRECTORY = ".davit";

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "missing subcommand: list, add or remove");
    }

    @Command(name = "list", description = "Lists the cluster's members.", mixinStandardHelpOptions = true)
    void list(
            @Option(
                            names = "--data",
                            paramLabel = "DIR",
                            description = DATA_OPTION_DESCRIPTION,
                            defaultValue = DEFAULT_DATA_DIRECTORY)
                    Path data) {
        Logging.setVerbosity(0);
        MemberDirectory directory = new MemberDirectory(data);
        List<Belonging> all = listMembers(directory);
        List<List<String>> rows = new ArrayList<>(List.of(List.of("NAME", "STATUS", "ADDRESS")));
        rows.addAll(all.parallelStream() // in parallel, because each unreachable member takes a full timeout
                .map(each -> List.of(
                        displayName(each),
                        describeStatus(directory, each),
                        each.peer().getRawAuthority()))
                .toList());
        print(TextTable.format(rows).stripTrailing());
    }

    private static String describeStatus(MemberDirectory directory, Belonging member) {
        if (!member.hasStarted()) {
            return "never started";
        }
        if (!directory.isReachable(member)) {
            return "unreachable";
        }
        return member.learner() ? "joining" : "running";
    }

    @Command(
            name = "add",
            description = "Prints a join command for another machine, invalidating the previous one.",
            mixinStandardHelpOptions = true)
    void add(
            @Option(
                            names = "--data",
                            paramLabel = "DIR",
                            description = DATA_OPTION_DESCRIPTION,
                            defaultValue = DEFAULT_DATA_DIRECTORY)
                    Path data,
            @Option(
                            names = "--kubeconfig",
                            paramLabel = "FILE",
                            description = "The admin kubeconfig (default: kubeconfig in the data directory).")
                    @Nullable
                    Path kubeconfig) {
        Logging.setVerbosity(0);
        print(ClusterFlags.joinInstructions(new MemberDirectory(data)
                .createJoinCredentials(kubeconfig == null ? data.resolve("kubeconfig") : kubeconfig)));
    }

    @Command(
            name = "remove",
            description = "Removes a member permanently. It can only rejoin with an empty data directory.",
            mixinStandardHelpOptions = true)
    void remove(
            @Parameters(paramLabel = "NAME", description = "A name from davit member list.") String name,
            @Option(
                            names = "--data",
                            paramLabel = "DIR",
                            description = DATA_OPTION_DESCRIPTION,
                            defaultValue = DEFAULT_DATA_DIRECTORY)
                    Path data) {
        Logging.setVerbosity(0);
        try (Membership membership = new MemberDirectory(data).openMembership()) {
            List<Belonging> all = membership.list();
            Belonging removed = all.stream()
                    .filter(each -> displayName(each).equals(name))
                    .findFirst()
                    .orElseThrow(() -> new CommandException("the cluster has no member \"" + name + "\"; members: "
                            + all.stream().map(MemberCommand::displayName).collect(Collectors.joining(", "))));
            if (all.size() == 1) {
                throw new CommandException(
                        name + " is the only member and cannot be removed: stop it to shut down the cluster");
            }
            membership.remove(removed.id());
            print(name + " was removed from the cluster");
        }
    }

    private static List<Belonging> listMembers(MemberDirectory directory) {
        try (Membership membership = directory.openMembership()) {
            return membership.list();
        }
    }

    /** Returns the display name. A member that has never started has no name yet. */
    private static String displayName(Belonging member) {
        return member.hasStarted() ? member.name() : Long.toHexString(member.id());
    }

    private void print(String text) {
        PrintWriter out = spec.commandLine().getOut();
        out.println(text);
        out.flush();
    }
}
