package io.davit.app.up.flags;

import io.davit.apiserver.DavitServerOptions;
import io.davit.app.cli.CommandException;
import io.davit.app.help.OptionGroup;
import io.davit.app.help.OptionGroup.Heading;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code davit up} options that limit the heap of stored objects. */
@OptionGroup(Heading.STORAGE)
public final class MemoryFlags {

    @Option(
            names = "--max-object-memory",
            paramLabel = "SIZE",
            description =
                    "The heap that all objects may take, such as 512Mi; 0 is no limit (default: a quarter of the heap).")
    private @Nullable String total;

    @Option(
            names = "--max-namespace-memory",
            paramLabel = "SIZE",
            description =
                    "The heap that the objects of one namespace may take; 0 is no limit (default: half of --max-object-memory).")
    private @Nullable String namespace;

    public UnaryOperator<DavitServerOptions> toCustomizer() {
        Long totalBytes = total == null ? null : parse("--max-object-memory", total);
        Long namespaceBytes = namespace == null ? null : parse("--max-namespace-memory", namespace);
        return options -> {
            DavitServerOptions limited = totalBytes == null ? options : options.withMaxObjectMemory(totalBytes);
            return namespaceBytes == null ? limited : limited.withMaxNamespaceMemory(namespaceBytes);
        };
    }

    private static long parse(String option, String text) {
        // Excludes the suffix m, which means megabytes to the JVM and thousandths to Kubernetes.
        if (!text.matches("[0-9]{1,15}|[0-9]{1,6}(\\.[0-9]{1,3})?([kMGT]|[KMGT]i)")) {
            throw new CommandException(option + " must be a size such as 512Mi or 2Gi, but is " + text);
        }
        return new Quantity(text).getNumericalAmount().longValue();
    }
}
