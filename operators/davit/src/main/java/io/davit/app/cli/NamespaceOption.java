package io.davit.app.cli;

import io.davit.admin.client.ClientConfig;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --namespace} option, shared by commands on namespaced objects. */
public final class NamespaceOption {

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            description = "The namespace (default: the kubeconfig's namespace, or default).")
    private @Nullable String namespace;

    /** Returns the specified namespace, else the kubeconfig's. */
    public String resolve(ClientConfig clientConfig) {
        return namespace == null ? clientConfig.namespace() : namespace;
    }
}
