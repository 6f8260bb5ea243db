package io.davit.app.backup;

import io.davit.admin.client.ClientConfig;
import io.davit.admin.client.RawApiClient;
import io.davit.app.cli.CommandException;
import io.davit.app.cli.KubeconfigOption;
import io.davit.app.cli.Logging;
import io.davit.app.cli.NamespaceOption;
import io.davit.locations.schedule.TimestampSuffix;
import io.davit.model.json.Json;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

/** {@code davit backup now}: starts a backup run outside its schedule. */
@Command(
        name = "now",
        description = "Starts a run of a Backup, and waits until it is verified.",
        footer = {"", "For example: davit backup now nightly -n shop"},
        mixinStandardHelpOptions = true)
final class BackupNowCommand implements Callable<Integer> {

    private static final String API_PATH = "/apis/davit.io/v1/namespaces/";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    @Parameters(paramLabel = "BACKUP", description = "The name of the Backup.")
    private String backupName = "";

    @Option(names = "--no-wait", description = "Returns as soon as the BackupRun is created.")
    private boolean noWait;

    @Mixin
    private NamespaceOption namespaceOption = new NamespaceOption();

    @Mixin
    private KubeconfigOption kubeconfig = new KubeconfigOption();

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws InterruptedException {
        Logging.setVerbosity(0);
        ClientConfig clientConfig =
                kubeconfig.loadConfigAndPrintCluster(spec.commandLine().getErr());
        String namespaceName = namespaceOption.resolve(clientConfig);
        try (RawApiClient api = new RawApiClient(clientConfig)) {
            if (!api.get(API_PATH + namespaceName + "/backups/" + backupName).isOk()) {
                throw new CommandException(notFoundMessage(api, namespaceName));
            }
            String run = backupName + "-" + TimestampSuffix.format(Instant.now());
            String path = API_PATH + namespaceName + "/backupruns/" + run;
            RawApiClient.ApiResponse created = api.apply(path, newBackupRun(run));
            if (created.code() >= 300) {
                throw new CommandException(created.message());
            }
            print("Started " + run);
            return noWait ? ExitCode.OK : awaitCompletion(api, path);
        }
    }

    private String notFoundMessage(RawApiClient api, String namespaceName) {
        return api.get(API_PATH + namespaceName + "/backups").isOk()
                ? "Backup \"%s\" not found in namespace %s: select another namespace with -n, or see kubectl get backups -A"
                        .formatted(backupName, namespaceName)
                : api.server() + " serves no Backups that you can read: is the backup operator installed?";
    }

    private ObjectNode newBackupRun(String run) {
        ObjectNode object = Json.object().put("apiVersion", "davit.io/v1").put("kind", "BackupRun");
        object.putObject("metadata").put("name", run);
        object.putObject("spec").putObject("backupRef").put("name", backupName);
        return object;
    }

    /** Prints the run's progress until its verification result is known. */
    private int awaitCompletion(RawApiClient api, String path) throws InterruptedException {
        try (RunReporter reporter =
                new RunReporter(spec.commandLine().getOut(), spec.commandLine().getErr())) {
            while (true) {
                RawApiClient.ApiResponse response = api.get(path);
                if (!response.isOk()) {
                    throw new CommandException("cannot read the BackupRun: " + response.message());
                }
                OptionalInt exitCode =
                        reporter.reportAndGetExitCode(response.body().path("status"));
                if (exitCode.isPresent()) {
                    return exitCode.getAsInt();
                }
                Thread.sleep(POLL_INTERVAL);
            }
        }
    }

    private void print(String line) {
        PrintWriter out = spec.commandLine().getOut();
        out.println(line);
        out.flush();
    }
}
