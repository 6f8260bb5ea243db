package io.davit.app.snapshot;

import io.davit.admin.client.ClientConfig;
import io.davit.admin.client.RawApiClient;
import io.davit.admin.snapshot.Snapshot;
import io.davit.apiserver.files.DataDirectory;
import io.davit.app.cli.CommandException;
import io.davit.app.cli.DefaultPaths;
import io.davit.app.cli.KubeconfigOption;
import io.davit.app.cli.Logging;
import io.davit.model.file.PortableFiles;
import io.davit.storage.Archive;
import io.davit.storage.embedded.EmbeddedStore;
import io.davit.storage.etcd.EtcdStore;
import io.davit.storage.postgresql.PostgresqlStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code davit snapshot}: saves, restores and inspects snapshots of a server's store. */
@Command(
        name = "snapshot",
        description = {
            "Saves all objects and their history from a running server, and restores them.",
            "Verifies and inspects Davit and etcd snapshots offline."
        },
        mixinStandardHelpOptions = true,
        subcommands = {
            SnapshotVerifyCommand.class,
            SnapshotListCommand.class,
            SnapshotGetCommand.class,
            SnapshotDiffCommand.class
        },
        synopsisSubcommandLabel = "save|restore|verify|list|get|diff")
public final class SnapshotCommand implements Runnable {

    private static final String SNAPSHOT_API_PATH = "/davit/snapshot";

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(), "missing subcommand: save, restore, verify, list, get or diff");
    }

    @Command(
            name = "save",
            description = "Saves a snapshot of a running server into a new directory.",
            footer = {
                "",
                "The snapshot contains all objects, including Secrets, so only you can read the directory. Requires administrator permissions."
            },
            mixinStandardHelpOptions = true)
    void save(
            @Parameters(paramLabel = "DIR", description = "A directory that does not exist yet.") Path directory,
            @Mixin KubeconfigOption kubeconfig)
            throws IOException {
        Logging.setVerbosity(0);
        ClientConfig clientConfig = kubeconfig.clientConfig();
        createPrivateDirectory(directory);
        boolean saved = false;
        try (RawApiClient server = new RawApiClient(clientConfig);
                InputStream snapshot = server.download(SNAPSHOT_API_PATH)) {
            Archive.read(snapshot, directory);
            Path etcdSnapshot = directory.resolve(EtcdStore.SNAPSHOT);
            if (Files.exists(etcdSnapshot)) {
                print("Saved a snapshot of the etcd behind " + clientConfig.server() + " as " + etcdSnapshot
                        + ": restore it with etcdutl snapshot restore --mark-compacted --bump-revision $(($(date +%s) * 1000000 + 1000000000 - "
                        + readRevision(etcdSnapshot) + "))");
                saved = true;
                return;
            }
            if (Files.notExists(directory.resolve("format")) && !PostgresqlStore.isCheckpoint(directory)) {
                throw new CommandException(
                        clientConfig.server() + " keeps its objects in memory only: there is nothing to save");
            }
            print("Saved revision " + readRevision(directory) + " of " + clientConfig.server() + " into " + directory);
            saved = true;
        } catch (IOException e) {
            throw new CommandException("the snapshot download is incomplete: " + e.getMessage() + ": try again", e);
        } finally {
            if (!saved) {
                Archive.delete(directory);
            }
        }
    }

    @Command(
            name = "restore",
            description = "Replaces the store in a data directory with a snapshot. The server must be stopped.",
            footer = {"", "The previous store is kept, and its path is printed. Certificates are not changed."},
            mixinStandardHelpOptions = true)
    void restore(
            @Parameters(paramLabel = "SNAPSHOT", description = "The snapshot directory.") Path snapshot,
            @Option(names = "--data", paramLabel = "DIR", description = "The data directory (default: .davit).")
                    @Nullable
                    Path data,
            @Mixin RevisionBumpOption bump) {
        Logging.setVerbosity(0);
        try (DataDirectory directory =
                DataDirectory.open(data == null ? DefaultPaths.DATA_DIRECTORY : data, "--data")) {
            EmbeddedStore.Restored restored =
                    EmbeddedStore.restore(snapshot, directory.storeDirectory(), bump::continueAfter);
            print("Restored revision " + restored.revision() + " from " + snapshot);
            if (restored.replaced() != null) {
                print("The previous store was moved to " + restored.replaced());
            }
        }
    }

    /** Returns the snapshot's revision. Opening it also validates it. */
    private static long readRevision(Path snapshot) {
        try (Snapshot store = Snapshot.open(snapshot)) {
            return store.revision();
        }
    }

    private static void createPrivateDirectory(Path directory) {
        try {
            Files.createDirectory(directory, PortableFiles.ownerOnlyDirectory(directory));
        } catch (FileAlreadyExistsException e) {
            throw new CommandException(directory + " already exists: specify a new directory", e);
        } catch (IOException e) {
            throw new CommandException("cannot create " + directory + ": " + DataDirectory.describeError(e), e);
        }
    }

    private void print(String line) {
        spec.commandLine().getOut().println(line);
        spec.commandLine().getOut().flush();
    }
}
