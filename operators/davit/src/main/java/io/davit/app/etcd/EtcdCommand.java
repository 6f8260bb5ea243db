package io.davit.app.etcd;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code davit etcd}: for the day on which an etcd cluster is lost. No cluster is needed, neither of etcd nor of Kubernetes. */
@Command(
        name = "etcd",
        description = "Lists the snapshots that there are of etcd, and restores them.",
        mixinStandardHelpOptions = true,
        subcommands = {EtcdListCommand.class, EtcdRestoreCommand.class},
        synopsisSubcommandLabel = "COMMAND")
public final class EtcdCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "say what to do: list or restore");
    }
}
