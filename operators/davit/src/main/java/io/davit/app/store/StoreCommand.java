package io.davit.app.store;

import io.davit.apiserver.files.DataDirectory;
import io.davit.app.cli.Logging;
import io.davit.app.server.StoreCopy;
import io.davit.app.up.flags.EtcdAccess;
import io.davit.storage.Store;
import io.davit.storage.embedded.EmbeddedStore;
import io.davit.storage.etcd.EtcdStore;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code davit store}: where a server keeps its objects. */
@Command(
        name = "store",
        description = "Moves all objects from a data directory to etcd, or back.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "copy")
public final class StoreCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "say what to do: copy");
    }

    @Command(
            name = "copy",
            description = "Copies all objects into a store that is empty. No server may run on either.",
            footer = {
                "",
                "One side is a data directory, the other the URLs of an etcd cluster. Clients go on with the same"
                        + " objects: those that watch are told to list again."
            },
            mixinStandardHelpOptions = true)
    void copy(
            @Option(names = "--from", required = true, paramLabel = "DIR|URL", description = "What to copy.")
                    String from,
            @Option(names = "--to", required = true, paramLabel = "DIR|URL", description = "Where to.") String to,
            @Mixin EtcdAccess access) {
        Logging.verbosity(0);
        if (isUrl(from) == isUrl(to)) {
            throw new ParameterException(
                    spec.commandLine(), "one of --from and --to must be a data directory, the other URLs of etcd");
        }
        String path = isUrl(from) ? to : from;
        if (!isUrl(from) && !Files.isDirectory(Path.of(from, "store"))) {
            throw new ParameterException(spec.commandLine(), "--from: " + from + " has no objects of a server");
        }
        try (DataDirectory directory = DataDirectory.open(Path.of(path), isUrl(from) ? "--to" : "--from");
                EtcdStore etcd = EtcdStore.open(access.to(isUrl(from) ? from : to))) {
            long copied =
                    isUrl(from) ? toDirectory(etcd, directory.store()) : StoreCopy.toEtcd(directory.store(), etcd);
            spec.commandLine().getOut().println("Copied " + copied + " objects from " + from + " to " + to);
            spec.commandLine().getOut().flush();
        }
    }

    private static long toDirectory(EtcdStore etcd, Path directory) {
        try (Store store = EmbeddedStore.createAfter(directory, etcd.revision())) {
            return StoreCopy.copy(etcd, store);
        }
    }

    private static boolean isUrl(String place) {
        return place.startsWith("http://") || place.startsWith("https://");
    }
}
