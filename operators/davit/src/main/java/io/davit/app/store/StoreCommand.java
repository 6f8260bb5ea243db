package io.davit.app.store;

import io.davit.apiserver.files.DataDirectory;
import io.davit.app.cli.Logging;
import io.davit.app.server.StoreCopier;
import io.davit.app.up.flags.EtcdClientFlags;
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

/** {@code davit store}: migrates objects between the embedded store and etcd. */
@Command(
        name = "store",
        description = "Migrates all objects between a data directory and etcd.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "copy")
public final class StoreCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "missing subcommand: copy");
    }

    @Command(
            name = "copy",
            description = "Copies all objects into an empty store. No server may be running on either side.",
            footer = {
                "",
                "One side is a data directory, the other the URLs of an etcd cluster. Clients see the same objects afterwards; watchers have to relist."
            },
            mixinStandardHelpOptions = true)
    void copy(
            @Option(names = "--from", required = true, paramLabel = "DIR|URL", description = "The source.") String from,
            @Option(names = "--to", required = true, paramLabel = "DIR|URL", description = "The destination.")
                    String to,
            @Mixin EtcdClientFlags access) {
        Logging.setVerbosity(0);
        if (isUrl(from) == isUrl(to)) {
            throw new ParameterException(
                    spec.commandLine(), "one of --from and --to must be a data directory, and the other etcd URLs");
        }
        String path = isUrl(from) ? to : from;
        if (!isUrl(from) && !Files.isDirectory(Path.of(from, "store"))) {
            throw new ParameterException(spec.commandLine(), "--from: " + from + " contains no Davit store");
        }
        try (DataDirectory directory = DataDirectory.open(Path.of(path), isUrl(from) ? "--to" : "--from");
                EtcdStore etcd = EtcdStore.open(access.toOptions(isUrl(from) ? from : to))) {
            long copied = isUrl(from)
                    ? copyToDirectory(etcd, directory.storeDirectory())
                    : StoreCopier.copyToEtcd(directory.storeDirectory(), etcd);
            spec.commandLine().getOut().println("Copied " + copied + " objects from " + from + " to " + to);
            spec.commandLine().getOut().flush();
        }
    }

    private static long copyToDirectory(EtcdStore etcd, Path directory) {
        try (Store store = EmbeddedStore.createAfter(directory, etcd.revision())) {
            return StoreCopier.copy(etcd, store);
        }
    }

    private static boolean isUrl(String location) {
        return location.startsWith("http://") || location.startsWith("https://");
    }
}
