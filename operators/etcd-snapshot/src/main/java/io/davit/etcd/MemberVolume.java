package io.davit.etcd;

import io.davit.crds.etcd.EtcdRestore;
import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.EtcdException.Reason;
import io.davit.locations.AccessChecker;
import io.davit.locations.BackupException;
import io.davit.locations.command.DataMover;
import io.davit.locations.command.DiskSpace;
import io.davit.locations.command.ExecPods;
import io.davit.locations.command.HelperPod;
import io.davit.locations.command.HelperPodSpecs;
import io.davit.locations.command.RunningCommand;
import io.davit.operator.Waiting;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The volume of an etcd member that runs in a pod. A helper pod writes the data to it.
 *
 * <p>A marker file identifies the EtcdRestore that wrote the data: after an interruption, only that restore may
 * overwrite it. Further markers remain once the member is restored, so that an EtcdRestore that has lost its status
 * does not overwrite it again.
 */
final class MemberVolume implements AutoCloseable {

    private static final Duration POD_START_TIMEOUT = Duration.ofMinutes(5);
    private static final String STARTED_MARKER_PREFIX = ".davit-restore-";
    private static final String DONE_MARKER_PREFIX = ".davit-restored-";

    /**
     * Gives the data to the volume's owner, because etcd may run as another user, and denies access to everyone else,
     * because it contains every Secret.
     */
    private static final String FIX_PERMISSIONS_SCRIPT = """
            if command -v chown > /dev/null; then
              chmod -R go-rwx member
              chown -R "$(stat -c %u:%g .)" member
            fi
            sync""";

    private final KubernetesClient client;
    private final HelperPod helperPod;
    private final String directory;
    private final String pvcName;
    private final String startedMarkerFile;
    private final String doneMarkerFile;
    private final String restoreUid;

    private MemberVolume(
            KubernetesClient client, HelperPod helperPod, String directory, String pvcName, EtcdRestore restore) {
        this.client = client;
        this.helperPod = helperPod;
        this.directory = directory;
        this.pvcName = pvcName;
        this.restoreUid = restore.getMetadata().getUid();
        this.startedMarkerFile = STARTED_MARKER_PREFIX + restoreUid;
        this.doneMarkerFile = DONE_MARKER_PREFIX + RestoreHistory.fingerprint(restore);
    }

    /**
     * Opens the volume of a stopped member.
     *
     * @throws EtcdException with the reason {@code NotEmpty} if it holds data that must not be overwritten
     */
    static MemberVolume open(
            KubernetesClient client, DataMover dataMover, EtcdRestore restore, EtcdRestore.Member member)
            throws IOException {
        String namespace = restore.getMetadata().getNamespace();
        String pvcName = Objects.requireNonNull(member.claimName());
        new AccessChecker(client).requireExecPermission(namespace);
        ExecPods pods = new ExecPods(client, restore.getMetadata().getUid() + "/" + pvcName, null, dataMover);
        pods.deleteLeftoverPods(namespace);
        pods.findPodUsingPvc(namespace, pvcName)
                .filter(user -> !ExecPods.isHelperPod(user))
                .ifPresent(user -> {
                    throw new Waiting(
                            "InUse",
                            "pod %s/%s uses PVC %s: stop etcd first, for example with kubectl scale --replicas=0"
                                    .formatted(namespace, user.getMetadata().getName(), pvcName));
                });
        String image = restore.getSpec().image();
        Pod desired = HelperPodSpecs.buildVolumePod(namespace, dataMover.imageFor(image, image), pvcName, false, null);
        HelperPod pod = pods.start(desired, POD_START_TIMEOUT);
        String directory = HelperPodSpecs.MOUNT_PATH + (member.directory() == null ? "" : "/" + member.directory());
        MemberVolume volume = new MemberVolume(client, pod, directory, pvcName, restore);
        try {
            volume.requireEmptyUnlessOverwrite(restore.getSpec().overwrite());
            return volume;
        } catch (IOException | RuntimeException e) {
            volume.close();
            throw e;
        }
    }

    private void requireEmptyUnlessOverwrite(boolean overwrite) throws IOException {
        String found = runScript("if [ -e member ] && [ ! -e " + startedMarkerFile + " ]; then echo used; fi");
        if (!found.isBlank() && !overwrite) {
            throw new EtcdException(
                    Reason.NotEmpty,
                    "PVC %s already contains etcd data in %s: move it, use another PVC, or set spec.overwrite"
                            .formatted(pvcName, directory));
        }
    }

    /** Returns whether this EtcdRestore object has already restored the member. */
    boolean isRestored(long revision) throws IOException {
        return exists(doneMarkerForRevision(revision));
    }

    /**
     * @throws EtcdException with the reason {@code AlreadyRestored} if an EtcdRestore with this name and spec has
     *     already restored the member
     */
    void rejectIfAlreadyRestored() throws IOException {
        if (exists(doneMarkerFile)) {
            throw new EtcdException(
                    Reason.AlreadyRestored,
                    "an EtcdRestore with this name and spec has already restored PVC %s; %s"
                            .formatted(pvcName, RestoreHistory.RESTORE_AGAIN_HINT));
        }
    }

    void markRestored(long revision) throws IOException {
        runScript("touch " + doneMarkerForRevision(revision) + " && touch " + doneMarkerFile + " && sync");
    }

    private String doneMarkerForRevision(long revision) {
        return doneMarkerFile + "-" + restoreUid + "-" + revision;
    }

    private boolean exists(String file) throws IOException {
        return !runScript("if [ -e " + file + " ]; then echo found; fi").isBlank();
    }

    /** Deletes all of the member's data. */
    void clear() throws IOException {
        runScript("rm -rf member && sync");
    }

    /** Replaces the volume's contents with a member's data directory. */
    void write(Path data) throws IOException {
        if (exists("member")) {
            requireCapacity(data);
        }
        runScript("rm -f " + STARTED_MARKER_PREFIX + "* && touch " + startedMarkerFile + " && rm -rf member");
        try (Stream<Path> found = Files.walk(data)) {
            for (Path file : found.filter(Files::isRegularFile).toList()) {
                Path name = data.relativize(file);
                runScript("mkdir -p " + name.getParent());
                uploadFile(file, name.toString());
            }
        }
        runScript(FIX_PERMISSIONS_SCRIPT);
    }

    private void requireCapacity(Path data) throws IOException {
        try (Stream<Path> files = Files.walk(data)) {
            long lacking = DiskSpace.shortfall(
                    this::runScript,
                    "member",
                    files.mapToLong(file -> file.toFile().length()).sum(),
                    client.persistentVolumeClaims()
                            .inNamespace(helperPod.container().namespace())
                            .withName(pvcName)::require);
            if (lacking > 0) {
                throw new BackupException(
                        "NoSpace",
                        "PVC %s is %d MiB too small, so its data was kept: expand it"
                                .formatted(pvcName, Math.ceilDiv(lacking, 1 << 20)));
            }
        }
    }

    /**
     * @param name only letters, digits, dots, hyphens and slashes, as in all of etcd's file names
     */
    private void uploadFile(Path file, String name) throws IOException {
        try (InputStream data = Files.newInputStream(file);
                RunningCommand running = startScript("cat > " + name, true)) {
            running.sendInput(data);
        }
    }

    private String runScript(String script) throws IOException {
        try (RunningCommand running = startScript(script, false)) {
            return new String(running.output().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private RunningCommand startScript(String script, boolean input) throws IOException {
        String fullScript = "set -e\nmkdir -p " + directory + "\ncd " + directory + "\n" + script;
        return RunningCommand.start(client, helperPod.container(), List.of("sh", "-c", fullScript), input);
    }

    @Override
    public void close() {
        helperPod.close();
    }
}
