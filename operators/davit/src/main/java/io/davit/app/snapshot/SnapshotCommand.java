package io.davit.app.snapshot;

import io.davit.apiserver.files.DataDirectory;
import io.davit.app.cli.DefaultPaths;
import io.davit.app.cli.KubeconfigOption;
import io.davit.app.cli.Logging;
import io.davit.app.cli.Problem;
import io.davit.app.client.Access;
import io.davit.app.client.Api;
import io.davit.storage.Archive;
import io.davit.storage.embedded.EmbeddedStore;
import io.davit.storage.etcd.EtcdStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code davit snapshot}: copies of everything that a server keeps. */
@Command(
        name = "snapshot",
        description = {
            "Saves a copy of all objects and their history while the server runs, and puts one back.",
            "Checks and reads such copies, and snapshots of etcd, without a server."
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

    private static final String PATH = "/davit/snapshot";

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "say what to do: save, restore, verify, list, get or diff");
    }

    @Command(
            name = "save",
            description = "Saves a snapshot of a running server into a new directory.",
            footer = {
                "",
                "It holds all objects, Secrets among them: only you can read the directory. Only an administrator may take it."
            },
            mixinStandardHelpOptions = true)
    void save(
            @Parameters(paramLabel = "DIR", description = "A directory that does not exist yet.") Path directory,
            @Mixin KubeconfigOption kubeconfig)
            throws IOException {
        Logging.verbosity(0);
        Access access = kubeconfig.access();
        create(directory);
        boolean saved = false;
        try (Api server = new Api(access);
                InputStream snapshot = server.download(PATH)) {
            Archive.read(snapshot, directory);
            Path ofEtcd = directory.resolve(EtcdStore.SNAPSHOT);
            if (Files.exists(ofEtcd)) {
                say("Saved a snapshot of the etcd behind " + access.server() + " as " + ofEtcd
                        + ": etcdutl snapshot restore puts it back");
                saved = true;
                return;
            }
            if (Files.notExists(directory.resolve("format"))) {
                throw new Problem(access.server() + " keeps its objects in memory only: there is nothing to save");
            }
            say("Saved revision " + revision(directory) + " of " + access.server() + " into " + directory);
            saved = true;
        } catch (IOException e) {
            throw new Problem("the snapshot did not arrive whole: " + e.getMessage() + ": try again", e);
        } finally {
            if (!saved) {
                Archive.delete(directory);
            }
        }
    }

    @Command(
            name = "restore",
            description = "Puts a snapshot in the place of what a data directory holds. The server must not run.",
            footer = {"", "What was there is kept, and the path to it is printed. Certificates stay as they are."},
            mixinStandardHelpOptions = true)
    void restore(
            @Parameters(paramLabel = "SNAPSHOT", description = "The directory that it was saved into.") Path snapshot,
            @Option(names = "--data", paramLabel = "DIR", description = "As for davit up (default: .davit).") @Nullable
                    Path data) {
        Logging.verbosity(0);
        try (DataDirectory directory = DataDirectory.open(data == null ? DefaultPaths.DATA : data, "--data")) {
            EmbeddedStore.Restored restored = EmbeddedStore.restore(snapshot, directory.store());
            say("Restored revision " + restored.revision() + " from " + snapshot);
            if (restored.replaced() != null) {
                say("What was there before is kept in " + restored.replaced());
            }
        }
    }

    /** To open it is also to check it. */
    private static long revision(Path snapshot) {
        try (EmbeddedStore store = EmbeddedStore.open(snapshot)) {
            return store.revision();
        }
    }

    private static void create(Path directory) {
        boolean posix = FileSystems.getDefault().supportedFileAttributeViews().contains("posix");
        FileAttribute<?>[] mine = posix
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"))
                }
                : new FileAttribute<?>[0];
        try {
            Files.createDirectory(directory, mine);
        } catch (FileAlreadyExistsException e) {
            throw new Problem(directory + " exists already: name a new directory", e);
        } catch (IOException e) {
            throw new Problem("cannot create " + directory + ": " + DataDirectory.describe(e), e);
        }
    }

    private void say(String line) {
        spec.commandLine().getOut().println(line);
        spec.commandLine().getOut().flush();
    }
}
