package io.davit.etcd;

import io.davit.crds.etcd.EtcdRestore;
import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.EtcdException.Reason;
import io.davit.locations.AccessChecker;
import io.davit.locations.command.DataMover;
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

    private static final Duration TIMEOUT = Duration.ofMinutes(5);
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
    private final HelperPod pod;
    private final String directory;
    private final String claim;
    private final String startedMarker;
    private final String doneMarker;
    private final String uid;

    private MemberVolume(KubernetesClient client, HelperPod pod, String directory, String claim, EtcdRestore restore) {
        this.client = client;
        this.pod = pod;
        this.directory = directory;
        this.claim = claim;
        this.uid = restore.getMetadata().getUid();
        this.startedMarker = STARTED_MARKER_PREFIX + uid;
        this.doneMarker = DONE_MARKER_PREFIX + RestoreHistory.fingerprint(restore);
    }

    /**
     * Opens the volume of a stopped member.
     *
     * @throws EtcdException with the reason {@code NotEmpty} if it holds data that must not be overwritten
     */
    static MemberVolume open(KubernetesClient client, DataMover mover, EtcdRestore restore, EtcdRestore.Member member)
            throws IOException {
        String namespace = restore.getMetadata().getNamespace();
        String claim = Objects.requireNonNull(member.claimName());
        new AccessChecker(client).requireExecPermission(namespace);
        ExecPods pods = new ExecPods(client, restore.getMetadata().getUid() + "/" + claim, null, mover);
        pods.deleteLeftovers(namespace);
        pods.findPodUsing(namespace, claim)
                .filter(user -> !ExecPods.isHelperPod(user))
                .ifPresent(user -> {
                    throw new Waiting(
                            "InUse",
                            "pod %s/%s uses PVC %s: stop etcd first, for example with kubectl scale --replicas=0"
                                    .formatted(namespace, user.getMetadata().getName(), claim));
                });
        String image = restore.getSpec().image();
        Pod desired = HelperPodSpecs.withVolume(namespace, mover.imageFor(image, image), claim, false, null);
        HelperPod pod = pods.start(desired, TIMEOUT);
        String directory = HelperPodSpecs.MOUNT_PATH + (member.directory() == null ? "" : "/" + member.directory());
        MemberVolume volume = new MemberVolume(client, pod, directory, claim, restore);
        try {
            volume.prepare(restore.getSpec().overwrite());
            return volume;
        } catch (IOException | RuntimeException e) {
            volume.close();
            throw e;
        }
    }

    private void prepare(boolean overwrite) throws IOException {
        String found = run("if [ -e member ] && [ ! -e " + startedMarker + " ]; then echo used; fi");
        if (!found.isBlank() && !overwrite) {
            throw new EtcdException(
                    Reason.NotEmpty,
                    "PVC %s already contains etcd data in %s: move it, use another PVC, or set spec.overwrite"
                            .formatted(claim, directory));
        }
    }

    /** Returns whether this EtcdRestore object has already restored the member. */
    boolean isRestored(long revision) throws IOException {
        return exists(doneMarker(revision));
    }

    /**
     * @throws EtcdException with the reason {@code AlreadyRestored} if an EtcdRestore with this name and spec has
     *     already restored the member
     */
    void rejectIfAlreadyRestored() throws IOException {
        if (exists(doneMarker)) {
            throw new EtcdException(
                    Reason.AlreadyRestored,
                    "an EtcdRestore with this name and spec has already restored PVC %s; %s"
                            .formatted(claim, RestoreHistory.RESTORE_AGAIN_HINT));
        }
    }

    void markRestored(long revision) throws IOException {
        run("touch " + doneMarker(revision) + " && touch " + doneMarker + " && sync");
    }

    private String doneMarker(long revision) {
        return doneMarker + "-" + uid + "-" + revision;
    }

    private boolean exists(String file) throws IOException {
        return !run("if [ -e " + file + " ]; then echo found; fi").isBlank();
    }

    /** Deletes all of the member's data. */
    void clear() throws IOException {
        run("rm -rf member && sync");
    }

    /** Replaces the volume's contents with a member's data directory. */
    void write(Path data) throws IOException {
        run("rm -f " + STARTED_MARKER_PREFIX + "* && touch " + startedMarker + " && rm -rf member");
        try (Stream<Path> found = Files.walk(data)) {
            for (Path file : found.filter(Files::isRegularFile).toList()) {
                Path name = data.relativize(file);
                run("mkdir -p " + name.getParent());
                copy(file, name.toString());
            }
        }
        run(FIX_PERMISSIONS_SCRIPT);
    }

    /**
     * @param name only letters, digits, dots, hyphens and slashes, as in all of etcd's file names
     */
    private void copy(Path file, String name) throws IOException {
        try (InputStream data = Files.newInputStream(file);
                RunningCommand running = start("cat > " + name, true)) {
            running.sendInput(data);
        }
    }

    private String run(String script) throws IOException {
        try (RunningCommand running = start(script, false)) {
            return new String(running.output().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private RunningCommand start(String script, boolean input) throws IOException {
        String existing = "set -e\nmkdir -p " + directory + "\ncd " + directory + "\n" + script;
        return RunningCommand.start(client, pod.container(), List.of("sh", "-c", existing), input);
    }

    @Override
    public void close() {
        pod.close();
    }
}
