package io.davit.app.backup;

import io.davit.admin.client.ClientConfig;
import io.davit.admin.client.RawApiClient;
import io.davit.app.cli.CommandException;
import io.davit.app.cli.KubeconfigOption;
import io.davit.app.cli.Logging;
import io.davit.app.cli.NamespaceOption;
import io.davit.locations.schedule.TimeSuffix;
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

    private static final String GROUP = "/apis/davit.io/v1/namespaces/";
    private static final Duration PAUSE = Duration.ofMillis(500);

    @Parameters(paramLabel = "BACKUP", description = "The name of the Backup.")
    private String name = "";

    @Option(names = "--no-wait", description = "Returns as soon as the BackupRun is created.")
    private boolean ends;

    @Mixin
    private NamespaceOption namespace = new NamespaceOption();

    @Mixin
    private KubeconfigOption kubeconfig = new KubeconfigOption();

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws InterruptedException {
        Logging.verbosity(0);
        ClientConfig clientConfig = kubeconfig.accessToWrite(spec.commandLine().getErr());
        String where = namespace.or(clientConfig);
        try (RawApiClient api = new RawApiClient(clientConfig)) {
            if (!api.get(GROUP + where + "/backups/" + name).ok()) {
                throw new CommandException(missing(api, where));
            }
            String run = name + "-" + TimeSuffix.of(Instant.now());
            String path = GROUP + where + "/backupruns/" + run;
            RawApiClient.Answer made = api.apply(path, run(run));
            if (made.code() >= 300) {
                throw new CommandException(made.message());
            }
            say("Started " + run);
            return ends ? ExitCode.OK : follow(api, path);
        }
    }

    private String missing(RawApiClient api, String where) {
        return api.get(GROUP + where + "/backups").ok()
                ? "Backup \"%s\" not found in namespace %s: select another namespace with -n, or see kubectl get backups -A"
                        .formatted(name, where)
                : api.server() + " serves no Backups that you can read: is the backup operator installed?";
    }

    private ObjectNode run(String run) {
        ObjectNode object = Json.object().put("apiVersion", "davit.io/v1").put("kind", "BackupRun");
        object.putObject("metadata").put("name", run);
        object.putObject("spec").putObject("backupRef").put("name", name);
        return object;
    }

    /** Prints the run's progress until its verification result is known. */
    private int follow(RawApiClient api, String path) throws InterruptedException {
        try (RunReporter reporter =
                new RunReporter(spec.commandLine().getOut(), spec.commandLine().getErr())) {
            while (true) {
                RawApiClient.Answer answer = api.get(path);
                if (!answer.ok()) {
                    throw new CommandException("cannot read the BackupRun: " + answer.message());
                }
                OptionalInt exitCode = reporter.report(answer.body().path("status"));
                if (exitCode.isPresent()) {
                    return exitCode.getAsInt();
                }
                Thread.sleep(PAUSE);
            }
        }
    }

    private void say(String line) {
        PrintWriter out = spec.commandLine().getOut();
        out.println(line);
        out.flush();
    }
}
