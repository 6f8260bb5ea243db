package io.davit.app.rights;

import io.davit.app.cli.KubeconfigOption;
import io.davit.app.cli.Logging;
import io.davit.app.client.Api;
import io.davit.app.rights.RightsComparison.Form;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code davit rights compare}: which rights an audit log shows to be missing, and which nobody has used. */
@Command(
        name = "compare",
        description =
                "Tells which rights of a service account are missing, and which it has not used, by an audit log.",
        footer = {
            "",
            "For example: davit rights compare shop/web-pages audit*.log*",
            "             davit rights compare shop/web-pages audit.log -f target/davit/chart"
        },
        mixinStandardHelpOptions = true)
final class RightsCompareCommand implements Runnable {

    @Parameters(index = "0", paramLabel = "NAMESPACE/NAME", description = "The service account.")
    private String account = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "LOG",
            description = "Audit logs of an API server, compressed ones too; - for standard input.")
    private List<Path> logs = new ArrayList<>();

    @Option(
            names = {"-f", "--filename"},
            paramLabel = "PATH",
            description =
                    "The rights to compare with: a chart made by Davit, or a file with roles and bindings, such as"
                            + " helm template writes (default: the roles of the cluster).")
    private @Nullable Path rights;

    @Option(
            names = "--watch-namespaces",
            paramLabel = "NAMES",
            split = ",",
            description = "The namespaces that the chart's release watches (default: all).")
    private List<String> watched = new ArrayList<>();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = "text",
            description = "text or json (default: text).")
    private String output = "text";

    @Mixin
    private KubeconfigOption kubeconfig = new KubeconfigOption();

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        Logging.verbosity(0);
        Form form = switch (output) {
            case "text" -> Form.TEXT;
            case "json" -> Form.JSON;
            default -> throw new ParameterException(spec.commandLine(), "-o must be text or json, not " + output);
        };
        PrintWriter out = spec.commandLine().getOut();
        out.print(comparison().with(logs, form));
        out.flush();
    }

    private RightsComparison comparison() {
        if (rights != null) {
            return RightsComparison.ofFiles(account, rights, watched);
        }
        try (Api api = new Api(kubeconfig.access())) {
            return RightsComparison.ofCluster(account, api);
        }
    }
}
