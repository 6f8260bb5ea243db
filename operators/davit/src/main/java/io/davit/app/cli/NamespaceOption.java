package io.davit.app.cli;

import io.davit.app.client.Access;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** {@code --namespace}, for commands that ask about something in one. */
public final class NamespaceOption {

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            description = "Where it is (default: the kubeconfig's namespace, or default).")
    private @Nullable String name;

    /** The one that was named, else the kubeconfig's. */
    public String or(Access access) {
        return name == null ? access.namespace() : name;
    }
}
