package io.davit.app.backup;

import io.davit.app.cli.Logging;
import io.davit.backup.verification.BackupVerifier;
import io.davit.repository.Repository;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunReader;
import io.davit.repository.run.Verification;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code davit backup verify}: verifies a run with a test restore. */
@Command(
        name = "verify",
        description = "Restores a run into a temporary API server, and compares each object. No cluster is needed.",
        footer = {"", "The result is stored with the run, and replaces the previous verification result."},
        mixinStandardHelpOptions = true)
final class BackupVerifyCommand implements Callable<Integer> {

    @Mixin
    private RunOption runOption = new RunOption();

    @Mixin
    private RepositoryOption repositoryOption = new RepositoryOption();

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        Logging.setVerbosity(0);
        PrintWriter out = spec.commandLine().getOut();
        try (Repository repository = repositoryOption.open()) {
            Run found = runOption.resolveRun(repository);
            Verification verification;
            try (RunReader reader = repository.openRun(found.id())) {
                verification = new BackupVerifier().verify(reader);
            }
            out.println(found.id()
                    + (verification.passed() ? " passed verification: " : " failed verification: ")
                    + verification.message());
            out.flush();
            saveVerification(repository, found, verification);
            return verification.passed() ? ExitCode.OK : ExitCode.SOFTWARE;
        }
    }

    /** Read-only credentials are enough to verify a run. */
    private void saveVerification(Repository repository, Run run, Verification verification) {
        try {
            repository.recordVerification(run.id(), verification);
        } catch (RepositoryException e) {
            if (e.reason() != RepositoryException.Reason.Denied) {
                throw e;
            }
            PrintWriter err = spec.commandLine().getErr();
            err.println("Warning: the result was not saved: " + e.getMessage());
            err.flush();
        }
    }
}
