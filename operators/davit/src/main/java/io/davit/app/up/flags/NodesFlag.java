package io.davit.app.up.flags;

import io.davit.apiserver.files.TextFiles;
import io.davit.app.cli.CommandException;
import io.davit.kubelet.KubeletController;
import io.fabric8.kubernetes.api.model.Node;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The {@code davit up} option for simulated nodes. */
public final class NodesFlag {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--nodes",
            paramLabel = "NUMBER|FILE",
            description =
                    "The number of nodes to simulate, or a file in the format of kubectl get nodes -o yaml. Simulated nodes run no containers, but their pods start, become ready and terminate (default: 1).")
    private String countOrFile = "1";

    public List<Node> resolveNodes() {
        if (countOrFile.matches("-?[0-9]{1,9}")) {
            int count = Integer.parseInt(countOrFile);
            if (count < 0 || count > KubeletController.MAX_NODES) {
                throw new ParameterException(
                        spec.commandLine(),
                        "--nodes must be between 0 and " + KubeletController.MAX_NODES + ", not " + countOrFile);
            }
            return KubeletController.defaultNodes(count);
        }
        Path file = Path.of(countOrFile);
        if (!Files.exists(file)) {
            throw new ParameterException(
                    spec.commandLine(), "--nodes must be a number or a file, and there is no file " + countOrFile);
        }
        try {
            return KubeletController.parseNodes(TextFiles.read("the nodes' file", file));
        } catch (IllegalArgumentException e) {
            throw new CommandException("--nodes " + file + ": " + e.getMessage(), e);
        }
    }
}
