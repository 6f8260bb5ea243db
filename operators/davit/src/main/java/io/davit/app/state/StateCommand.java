package io.davit.app.state;

import io.davit.app.cli.CommandException;
import io.davit.app.cli.KubeconfigOption;
import io.davit.app.cli.Logging;
import io.davit.app.cli.NamespaceOption;
import io.davit.app.cli.OperatorClient;
import io.davit.operator.Waiting;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.repair.StateEditor;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.PrintWriter;
import java.time.Clock;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code davit state}: shows and repairs an operator's record of external resources and tasks. */
@Command(
        name = "state",
        description = "Shows and repairs an operator's record of external resources and tasks.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "(show | forget | rename | confirm | new-key | reencrypt)")
public final class StateCommand implements Runnable {

    private static final String RESOURCE = "The resource, such as accounts.example.org/shop.";
    private static final String TYPE = "The operator's resource type, such as accounts.example.org.";
    private static final String ENTRY = "An external method, a task, or METHOD.FIELD for a field of a result.";
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

    @Spec
    private CommandSpec spec;

    /** The options that select the operator. */
    static final class OperatorOptions {
        @Option(
                names = "--operator",
                paramLabel = "NAME",
                description = "The operator's name (default: PLURAL.GROUP of its resource).")
        private String name = "";

        @Option(
                names = "--key-secret",
                paramLabel = "NAMESPACE/NAME",
                description = "The Secret with its keys (default: OPERATOR-state-key in the kubeconfig's namespace).")
        private String keySecret = "";

        @Mixin
        private KubeconfigOption kubeconfig = new KubeconfigOption();
    }

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(), "missing subcommand: show, forget, rename, confirm, new-key or reencrypt");
    }

    @Command(
            name = "show",
            description = "Shows a resource's entries, with all stored values hidden.",
            mixinStandardHelpOptions = true)
    void show(
            @Parameters(index = "0", paramLabel = "TYPE/NAME", description = RESOURCE) String resource,
            @Mixin NamespaceOption namespace,
            @Mixin OperatorOptions operator) {
        withResource(
                resource, namespace, operator, (editor, key) -> editor.show(key).forEach(this::print));
    }

    @Command(
            name = "forget",
            description =
                    "Discards an entry. Its method or task starts over, and its external resource is not cleaned up.",
            mixinStandardHelpOptions = true)
    void forget(
            @Parameters(index = "0", paramLabel = "TYPE/NAME", description = RESOURCE) String resource,
            @Parameters(index = "1", arity = "0..1", paramLabel = "ENTRY", description = ENTRY) @Nullable String entry,
            @Option(
                            names = "--all",
                            description = "Discards the entries of all external methods, even if they cannot be read.")
                    boolean all,
            @Mixin NamespaceOption namespace,
            @Mixin OperatorOptions operator) {
        if (all == (entry != null)) {
            throw new ParameterException(spec.commandLine(), "specify either ENTRY or --all");
        }
        withResource(resource, namespace, operator, (editor, key) -> {
            if (entry == null) {
                editor.forgetAll(key);
            } else {
                editor.forget(key, entry);
            }
        });
        print("Forgot %s of %s".formatted(entry == null ? "the external state" : entry, resource));
    }

    @Command(
            name = "rename",
            description = "Gives an entry the name that the current release uses.",
            mixinStandardHelpOptions = true)
    void rename(
            @Parameters(index = "0", paramLabel = "TYPE/NAME", description = RESOURCE) String resource,
            @Parameters(index = "1", paramLabel = "ENTRY", description = ENTRY) String entry,
            @Parameters(index = "2", paramLabel = "NEW", description = "The new name of the method, task or field.")
                    String newName,
            @Mixin NamespaceOption namespace,
            @Mixin OperatorOptions operator) {
        withResource(resource, namespace, operator, (editor, key) -> editor.rename(key, entry, newName));
        print("Renamed %s of %s to %s".formatted(entry, resource, newName));
    }

    @Command(
            name = "confirm",
            description = "Records that an external resource has survived an interrupted cleanup.",
            mixinStandardHelpOptions = true)
    void confirm(
            @Parameters(index = "0", paramLabel = "TYPE/NAME", description = RESOURCE) String resource,
            @Parameters(index = "1", paramLabel = "METHOD", description = "The external method.") String method,
            @Mixin NamespaceOption namespace,
            @Mixin OperatorOptions operator) {
        withResource(resource, namespace, operator, (editor, key) -> editor.confirm(key, method));
        print("Confirmed %s of %s".formatted(method, resource));
    }

    @Command(
            name = "new-key",
            description = "Adds a key to the Secret that --key-secret names, or creates that Secret.",
            mixinStandardHelpOptions = true)
    void newKey(@Parameters(paramLabel = "TYPE", description = TYPE) String type, @Mixin OperatorOptions operator) {
        if (operator.keySecret.isEmpty()) {
            throw new ParameterException(spec.commandLine(), "specify the operator's Secret with --key-secret");
        }
        withEditor(
                type,
                operator,
                editor -> print(
                        "Added the key %s to Secret %s; back it up".formatted(editor.newKey(), operator.keySecret)));
    }

    @Command(
            name = "reencrypt",
            description =
                    "Encrypts the records in all namespaces with the newest key, so that the other keys can be removed.",
            mixinStandardHelpOptions = true)
    void reencrypt(
            @Parameters(paramLabel = "TYPE", description = TYPE) String type,
            @Option(
                            names = {"-l", "--selector"},
                            paramLabel = "SELECTOR",
                            defaultValue = "",
                            description = "A label selector, to skip the resources of other installations.")
                    String selector,
            @Mixin OperatorOptions operator) {
        withEditor(type, operator, editor -> {
            StateEditor.Reencryption result = editor.reencrypt(selector);
            print("Re-encrypted %d records with the key %s".formatted(result.rewritten(), result.key()));
            result.failures().forEach(this::print);
            if (!result.failures().isEmpty()) {
                throw new CommandException("%d records still need another key"
                        .formatted(result.failures().size()));
            }
        });
    }

    private void withResource(
            String resource, NamespaceOption namespace, OperatorOptions operator, BiConsumer<StateEditor, Key> action) {
        int slash = resource.indexOf('/');
        if (slash < 1) {
            throw new ParameterException(spec.commandLine(), "the resource must be TYPE/NAME, not " + resource);
        }
        withEditor(
                resource.substring(0, slash),
                operator,
                editor -> action.accept(
                        editor,
                        new Key(namespace.resolve(operator.kubeconfig.clientConfig()), resource.substring(slash + 1))));
    }

    private static void withEditor(String type, OperatorOptions operator, Consumer<StateEditor> action) {
        Logging.setVerbosity(0);
        try (OperatorClient client = new OperatorClient(operator.kubeconfig.clientConfig())) {
            ApiClient api = new ApiClient(client.kubernetesClient(), new KubernetesJson(), REQUEST_TIMEOUT);
            action.accept(StateEditor.of(api, type, operator.name, operator.keySecret, Clock.systemUTC()));
        } catch (IllegalArgumentException | KubernetesClientException | Waiting e) {
            throw new CommandException(String.valueOf(e.getMessage()), e);
        }
    }

    private void print(String line) {
        PrintWriter out = spec.commandLine().getOut();
        out.println(line);
        out.flush();
    }
}
