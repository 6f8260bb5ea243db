package io.davit.app.backup;

import io.davit.app.cli.Logging;
import io.davit.repository.Repository;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code davit backup restic-password}: prints the password for restoring volumes with plain restic. */
@Command(
        name = "restic-password",
        description = "Prints the password with which restic reads the volumes in a location. No cluster is needed.",
        footer = {"", "Protect it like the location's key. Rotating that key does not change it."},
        mixinStandardHelpOptions = true)
final class BackupResticPasswordCommand implements Runnable {

    @Mixin
    private RepositoryOption repositoryOption = new RepositoryOption();

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        Logging.setVerbosity(0);
        try (Repository repository = repositoryOption.open()) {
            spec.commandLine().getOut().println(repository.resticPassword());
            spec.commandLine().getOut().flush();
        }
    }
}
