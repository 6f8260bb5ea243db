package io.davit.app.history;

import io.davit.admin.client.ClientConfig;
import io.davit.admin.history.ObjectHistory;
import io.davit.admin.history.OutputFormat;
import io.davit.app.cli.KubeconfigOption;
import io.davit.app.cli.Logging;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code davit history}: shows who changed which fields of an object, and when. */
@Command(
        name = "history",
        description =
                "Shows who changed which fields of an object and when, newest first, as far back as the server retains history.",
        footer = {
            "",
            "For example: davit history deployment web -n shop",
            "Secret values are never shown. The server retains at least 5 minutes of history: see davit up --keep-history."
        },
        mixinStandardHelpOptions = true)
public final class HistoryCommand implements Callable<Integer> {

    private final Map<String, String> environment;

    @Parameters(
            arity = "1..2",
            paramLabel = "RESOURCE NAME",
            hideParamSyntax = true,
            description = "As for kubectl: deployment web, deploy/web, deployments.apps web; also custom resources.")
    private List<String> arguments = new ArrayList<>();

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            description = "The object's namespace (default: the kubeconfig's, or default).")
    private @Nullable String namespace;

    @Mixin
    private KubeconfigOption kubeconfig = new KubeconfigOption();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "Output format: text, json or yaml (default: text).")
    private String output = "text";

    @Option(
            names = "--at",
            paramLabel = "REVISION",
            description = "Starts from the object's state at this resourceVersion; also works for deleted objects.")
    private long startRevision;

    @Option(names = "--limit", paramLabel = "N", description = "The maximum number of revisions (default: all).")
    private int limit;

    @Option(names = "-v", description = "Prints error details to stderr.")
    private boolean verbose;

    @Spec
    private CommandSpec spec;

    HistoryCommand() {
        this(System.getenv());
    }

    HistoryCommand(Map<String, String> environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() {
        Logging.setVerbosity(verbose ? 1 : 0);
        OutputFormat format = outputFormat();
        String[] words = parseResourceAndName();
        if (startRevision < 0) {
            throw usageError("--at must be a resourceVersion, a positive number");
        }
        if (limit < 0) {
            throw usageError("--limit must be 1 or more");
        }
        ClientConfig clientConfig = kubeconfig.clientConfig(environment);
        try (ObjectHistory history = ObjectHistory.open(clientConfig, words[0], namespace, words[1])) {
            format.print(history, startRevision, limit, spec.commandLine().getOut(), terminalCharset());
        }
        return ExitCode.OK;
    }

    private OutputFormat outputFormat() {
        return switch (output.toLowerCase(Locale.ROOT)) {
            case "text" -> OutputFormat.TEXT;
            case "json" -> OutputFormat.JSON;
            case "yaml" -> OutputFormat.YAML;
            default -> throw usageError("-o must be text, json or yaml, not " + output);
        };
    }

    /** Returns the resource and the name, given as {@code TYPE NAME} or {@code TYPE/NAME}. */
    private String[] parseResourceAndName() {
        String[] words = arguments.size() == 1 ? arguments.getFirst().split("/", 2) : arguments.toArray(String[]::new);
        if (words.length != 2 || words[0].isEmpty() || words[1].isEmpty()) {
            throw usageError("a resource and a name are required, such as: deployment web");
        }
        return words;
    }

    /** Returns the terminal's charset. */
    private static Charset terminalCharset() {
        return System.out.charset();
    }

    private ParameterException usageError(String problem) {
        return new ParameterException(spec.commandLine(), problem);
    }
}
