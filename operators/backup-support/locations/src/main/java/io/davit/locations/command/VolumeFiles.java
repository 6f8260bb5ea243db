package io.davit.locations.command;

import io.davit.locations.BackupException;
import io.davit.locations.ConnectionLostException;
import io.davit.locations.Disruptions;
import io.davit.repository.restic.ResticRepositoryView;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The files of a volume, accessed through a data mover pod. Closing this deletes the pod. */
public final class VolumeFiles implements AutoCloseable {

    private static final int MAX_OUTPUT_BYTES = 1 << 16;

    /** What file systems and file servers put into a new volume. */
    private static final Set<String> SYSTEM_FILES = Set.of(".", "..", "lost+found", ".snapshot", ".zfs");

    /**
     * Prefers {@code find}, because the expansion of a shell pattern is limited in size, but not every image has it.
     */
    private static final String DELETE_SCRIPT = """
            if command -v find > /dev/null; then
              find . -type d ! -path . ! -path './lost+found*' ! -perm -700 -exec chmod u+rwx {} ';' 2> /dev/null
              find . -mindepth 1 -maxdepth 1 ! -name lost+found -exec rm -rf {} +
            else
              rm -rf ./* ./.[!.]* ./..?*
            fi""";

    /** Consumes an archive. */
    public interface ArchiveConsumer {
        void accept(InputStream archive) throws IOException;
    }

    private final KubernetesClient client;
    private final HelperPod helperPod;

    public VolumeFiles(KubernetesClient client, HelperPod helperPod) {
        this.client = client;
        this.helperPod = helperPod;
    }

    public boolean runsAsRoot() {
        return helperPod.nonRootUid().isEmpty();
    }

    public Tar detectTar() throws IOException {
        return Tar.fromVersionOutput(runScript("tar --version < /dev/null 2>&1; true"));
    }

    /** Returns the first owner other than root among the files near the top of the volume. */
    public Optional<PodUser> findNonRootOwner() throws IOException {
        String found =
                runScript("find . -maxdepth 3 ! -user 0 -exec stat -c %u:%g {} + 2> /dev/null | head -n 1; true");
        if (!found.matches("[0-9]{1,10}:[0-9]{1,10}")) {
            return Optional.empty();
        }
        String[] ids = found.split(":", -1);
        long gid = Long.parseLong(ids[1]);
        return Optional.of(new PodUser(Long.parseLong(ids[0]), gid, gid, null))
                .filter(user -> user.uid() <= Integer.MAX_VALUE && gid <= Integer.MAX_VALUE);
    }

    /** Starts to watch the volume's databases for writes. */
    public LiveDatabaseDetector watchDatabases(ExcludedPaths excluded) throws IOException {
        return new LiveDatabaseDetector(this::runScript, "/dev/shm/davit-copy-started", excluded);
    }

    /** Returns the approximate size of the files; empty if the image has no {@code du}, or it takes too long. */
    public OptionalLong estimateSize() throws IOException {
        String size = runScript("timeout 10 du -sk . 2> /dev/null; true").split("\\s", -1)[0];
        return size.matches("[0-9]{1,15}") ? OptionalLong.of(Long.parseLong(size) * 1024) : OptionalLong.empty();
    }

    /** {@linkplain ResticTransfer#attempt Attempts} a transfer with restic in this data mover. */
    public Optional<Restic.Result> tryResticTransfer(
            ResticTransfer transfer, Supplier<Optional<ResticRepositoryView>> view, ResticTransfer.Operation operation)
            throws IOException {
        try {
            return transfer.attempt(
                    new Restic(new PodShell(), "/", HelperPodSpecs.SCRATCH_PATH, helperPod.limits(), runsAsRoot()),
                    view,
                    operation);
        } catch (IOException e) {
            throwIfAccessDenied(
                    String.valueOf(e.getMessage()).matches("(?s).*(permission denied|operation not permitted)"), e);
            throw e;
        }
    }

    /** Streams an archive of all files, and returns warnings about files that could not be archived exactly. */
    public List<String> archive(Tar tar, ExcludedPaths excluded, ArchiveConsumer consumer) throws IOException {
        if (tar != Tar.GNU && !excluded.patterns().isEmpty()) {
            throw new BackupException(
                    "UnsupportedImage",
                    "excludedPaths requires restic or GNU tar, and " + helperPod.container()
                            + " can use neither: set image to one with GNU tar");
        }
        TarMessageClassifier messages = new TarMessageClassifier(true);
        try (AcknowledgedCommand running = AcknowledgedCommand.start(
                client, helperPod.container(), tar.createCommand(HelperPodSpecs.MOUNT_PATH, excluded), messages)) {
            consumer.accept(running.output());
        } catch (IOException | RuntimeException e) {
            throwIfAccessDenied(messages.isPermissionDenied(), e);
            throwIfPodLost(e);
            throw e;
        }
        List<String> warnings = new ArrayList<>(messages.warnings());
        if (tar == Tar.BUSYBOX) {
            warnings.add("BusyBox tar does not keep extended attributes, ACLs, holes, or user IDs above 2097151:"
                    + " use Davit's data mover image or another with GNU tar");
        }
        return warnings;
    }

    /** Extracts an archive, and returns warnings about metadata that could not be restored. */
    public List<String> extract(Tar tar, InputStream archive) throws IOException {
        TarMessageClassifier messages = new TarMessageClassifier(false);
        try (RunningCommand running = RunningCommand.start(
                client, helperPod.container(), tar.extractCommand(HelperPodSpecs.MOUNT_PATH), true, messages)) {
            running.sendInput(archive);
        } catch (IOException e) {
            throwIfAccessDenied(messages.isPermissionDenied(), e);
            throwIfPodLost(e);
            throw e;
        }
        if (tar == Tar.GNU) {
            runScript("sync -f .");
        }
        return appendNonRootHint(messages.warnings());
    }

    /** Adds the likely cause to warnings about metadata that could not be restored. */
    public List<String> appendNonRootHint(List<String> warnings) {
        return warnings.stream()
                .map(warning -> runsAsRoot() ? warning : warning + " (" + nonRootMessage() + ")")
                .toList();
    }

    public boolean isEmpty() throws IOException {
        return runScript("ls -a").lines().allMatch(SYSTEM_FILES::contains);
    }

    /** See {@link DiskSpace#shortfall}. */
    public long shortfall(long requiredBytes, PersistentVolumeClaim pvc) throws IOException {
        return DiskSpace.shortfall(this::runScript, ".", requiredBytes, () -> pvc);
    }

    /** Deletes everything but {@code lost+found}. */
    public void deleteAll() throws IOException {
        runScript(DELETE_SCRIPT);
    }

    private void throwIfAccessDenied(boolean denied, Exception failure) {
        if (runsAsRoot() && denied) {
            throw new BackupException(
                    "FilesNotAccessible",
                    failure.getMessage()
                            + "; if the storage denies root access, as NFS with root_squash does, set runAsWorkloadUser in the Backup",
                    failure);
        }
        if (denied) {
            throw new BackupException(
                    "FilesNotAccessible",
                    "%s; %s. Give that user access to the files, allow root with the baseline Pod Security Standard, or use a VolumeSnapshotClass"
                            .formatted(failure.getMessage(), nonRootMessage()),
                    failure);
        }
    }

    /** Reports the failure of a command as a disruption if it was caused by the loss of the pod. */
    private void throwIfPodLost(Exception failure) throws ConnectionLostException {
        // With these exit codes, the command has reported an error of its own.
        boolean reported = String.valueOf(failure.getMessage()).matches("(?s).* failed: exit code [12]: .*");
        if (failure instanceof IOException
                && !reported
                && !Thread.currentThread().isInterrupted()
                && !Disruptions.isDisruption(failure)
                && helperPod.isDeletedOrTerminated()) {
            throw new ConnectionLostException(
                    "the data mover was deleted, evicted or killed: " + failure.getMessage(), failure);
        }
    }

    private String nonRootMessage() {
        return "namespace %s does not admit root or runAsWorkloadUser is set, so the data mover ran as user %d"
                .formatted(
                        helperPod.container().namespace(),
                        helperPod.nonRootUid().orElseThrow());
    }

    private String runScript(String script) throws IOException {
        List<String> command = List.of("sh", "-c", "cd " + HelperPodSpecs.MOUNT_PATH + " || exit 1\n" + script);
        try (RunningCommand running = RunningCommand.start(client, helperPod.container(), command, false)) {
            String output = new String(running.output().readNBytes(MAX_OUTPUT_BYTES), StandardCharsets.UTF_8);
            running.awaitSuccess();
            return output.strip();
        } catch (IOException e) {
            throwIfPodLost(e);
            throw e;
        }
    }

    @Override
    public void close() {
        helperPod.close();
    }

    private final class PodShell implements Restic.Shell {

        @Override
        public void run(String script, Consumer<String> lines) throws IOException {
            try (AcknowledgedCommand running =
                    AcknowledgedCommand.start(client, helperPod.container(), List.of("sh", "-c", script))) {
                LineSplitter splitter = new LineSplitter(lines);
                byte[] buffer = new byte[1 << 13];
                for (int count; (count = running.output().read(buffer)) >= 0; ) {
                    splitter.add(ByteBuffer.wrap(buffer, 0, count));
                }
                splitter.endLine();
            } catch (IOException e) {
                throwIfPodLost(e);
                throw e;
            }
        }

        @Override
        public void write(String file, String content) throws IOException {
            try (RunningCommand running = AcknowledgedCommand.startWithInput(
                    client, helperPod.container(), List.of("sh", "-c", "umask 077; cat > " + file))) {
                running.sendInput(new ByteArrayInputStream(content.getBytes(StandardCharsets.UTF_8)));
            } catch (IOException e) {
                throwIfPodLost(e);
                throw e;
            }
        }
    }
}
