package io.davit.app.etcd;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code davit etcd}: disaster recovery for etcd. Needs neither a running etcd nor a Kubernetes cluster. */
@Command(
        name = "etcd",
        description = "Lists and restores etcd snapshots.",
        mixinStandardHelpOptions = true,
        subcommands = {EtcdListCommand.class, EtcdRestoreCommand.class},
        synopsisSubcommandLabel = "COMMAND")
public final class EtcdCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "missing subcommand: list or restore");
    }
}
