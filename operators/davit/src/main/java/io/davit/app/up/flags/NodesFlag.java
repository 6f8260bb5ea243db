package io.davit.app.up.flags;

import io.davit.apiserver.files.SavedText;
import io.davit.app.cli.Problem;
import io.davit.node.Nodes;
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
    private String nodes = "1";

    public List<Node> read() {
        if (nodes.matches("-?[0-9]{1,9}")) {
            int count = Integer.parseInt(nodes);
            if (count < 0 || count > Nodes.MOST) {
                throw new ParameterException(
                        spec.commandLine(), "--nodes must be between 0 and " + Nodes.MOST + ", not " + nodes);
            }
            return Nodes.alike(count);
        }
        Path file = Path.of(nodes);
        if (!Files.exists(file)) {
            throw new ParameterException(
                    spec.commandLine(), "--nodes must be a number or a file, and there is no file " + nodes);
        }
        try {
            return Nodes.read(SavedText.read("the nodes' file", file));
        } catch (IllegalArgumentException e) {
            throw new Problem("--nodes " + file + ": " + e.getMessage(), e);
        }
    }
}
