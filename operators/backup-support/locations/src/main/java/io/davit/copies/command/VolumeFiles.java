package io.davit.copies.command;

import io.davit.copies.BackupException;
import io.davit.copies.ConnectionLostException;
import io.davit.copies.Disruptions;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The files of a volume, accessed through a data mover pod. Closing this deletes the pod. */
public final class VolumeFiles implements AutoCloseable {

    private static final int LONGEST_OUTPUT = 1 << 16;

    /**
     * Prefers {@code find}, because the expansion of a shell pattern is limited in size, but not every image has it.
     */
    private static final String DELETE = """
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
    private final HelperPod pod;

    public VolumeFiles(KubernetesClient client, HelperPod pod) {
        this.client = client;
        this.pod = pod;
    }

    public boolean isRoot() {
        return pod.nonRootUser().isEmpty();
    }

    public Tar tar() throws IOException {
        return Tar.of(run("tar --version < /dev/null 2>&1; true"));
    }

    /** Returns the first owner other than root among the files near the top of the volume. */
    public Optional<PodUser> owner() throws IOException {
        String found = run("find . -maxdepth 3 ! -user 0 -exec stat -c %u:%g {} + 2> /dev/null | head -n 1; true");
        if (!found.matches("[0-9]{1,10}:[0-9]{1,10}")) {
            return Optional.empty();
        }
        String[] ids = found.split(":", -1);
        long gid = Long.parseLong(ids[1]);
        return Optional.of(new PodUser(Long.parseLong(ids[0]), gid, gid, null))
                .filter(user -> user.uid() <= Integer.MAX_VALUE && gid <= Integer.MAX_VALUE);
    }

    /** Starts to watch the volume's databases for writes. */
    public LiveDatabases watchDatabases() throws IOException {
        return new LiveDatabases(this::run, "/dev/shm/davit-copy-started");
    }

    /** Streams an archive of all files, and returns warnings about files that could not be archived exactly. */
    public List<String> archive(Tar tar, ArchiveConsumer consumer) throws IOException {
        TarMessages messages = new TarMessages(true);
        try (AcknowledgedCommand running =
                AcknowledgedCommand.start(client, pod.container(), tar.create(HelperPodSpecs.FILES), messages)) {
            consumer.accept(running.output());
        } catch (IOException | RuntimeException e) {
            requireAccess(messages, e);
            requirePod(e);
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
        TarMessages messages = new TarMessages(false);
        try (RunningCommand running =
                RunningCommand.start(client, pod.container(), tar.extract(HelperPodSpecs.FILES), true, messages)) {
            running.feed(archive);
        } catch (IOException e) {
            requireAccess(messages, e);
            requirePod(e);
            throw e;
        }
        if (tar == Tar.GNU) {
            run("sync -f .");
        }
        return messages.warnings().stream()
                .map(warning -> isRoot() ? warning : warning + " (" + withoutRoot() + ")")
                .toList();
    }

    /** Deletes everything but {@code lost+found}. */
    public void deleteAll() throws IOException {
        run(DELETE);
    }

    private void requireAccess(TarMessages messages, Exception failure) {
        if (!isRoot() && messages.isPermissionDenied()) {
            throw new BackupException(
                    "FilesNotAccessible",
                    "%s; %s. Give that user access to the files, allow root with the baseline Pod Security Standard, or use a VolumeSnapshotClass"
                            .formatted(failure.getMessage(), withoutRoot()),
                    failure);
        }
    }

    /** Reports the failure of a command as a disruption if it was caused by the loss of the pod. */
    private void requirePod(Exception failure) throws ConnectionLostException {
        // With these exit codes, the command has reported an error of its own.
        boolean reported = String.valueOf(failure.getMessage()).matches("(?s).* failed: exit code [12]: .*");
        if (failure instanceof IOException
                && !reported
                && !Thread.currentThread().isInterrupted()
                && !Disruptions.isDisruption(failure)
                && pod.isLost()) {
            throw new ConnectionLostException(
                    "the data mover was deleted, evicted or killed: " + failure.getMessage(), failure);
        }
    }

    private String withoutRoot() {
        return "namespace %s does not admit root, so the data mover ran as user %d"
                .formatted(pod.container().namespace(), pod.nonRootUser().orElseThrow());
    }

    private String run(String script) throws IOException {
        List<String> command = List.of("sh", "-c", "cd " + HelperPodSpecs.FILES + " || exit 1\n" + script);
        try (RunningCommand running = RunningCommand.start(client, pod.container(), command, false)) {
            String output = new String(running.output().readNBytes(LONGEST_OUTPUT), StandardCharsets.UTF_8);
            running.await();
            return output.strip();
        } catch (IOException e) {
            requirePod(e);
            throw e;
        }
    }

    @Override
    public void close() {
        pod.close();
    }
}
