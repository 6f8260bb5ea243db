package io.davit.locations.command;

import io.davit.repository.restic.ResticSession;
import io.davit.repository.restic.VolumeReader;
import io.davit.repository.restic.format.TreeWalker;
import io.fabric8.kubernetes.api.model.Quantity;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the restic program in a data mover. Secrets reach it on standard input, because audit logs record command lines. */
public final class Restic {

    static final String OUT_OF_MEMORY_MESSAGE =
            "restic ran out of memory: raise dataMover.resources.limits.memory in the chart to at least 128Mi,"
                    + " plus 256Mi per million files and per TiB, plus 256Mi per 100,000 entries in the largest directory";

    private static final Pattern SUPPORTED_VERSION_PATTERN =
            Pattern.compile("restic (0\\.(1[89]|[2-9][0-9])|[1-9][0-9]*)\\..*");
    private static final int CONNECT_TIMEOUT_SECONDS = 20;

    /** The data mover's shell. */
    interface Shell {

        /** Runs a script that must succeed, and passes on each line of its output. */
        void run(String script, Consumer<String> lines) throws IOException;

        void write(String file, String content) throws IOException;
    }

    /** @param bytes the total size of the files */
    public record Result(long bytes, List<String> warnings) {}

    /** Thrown when restic cannot do the transfer, but tar may. */
    public static final class FallbackToTarException extends Exception {

        private static final long serialVersionUID = 1;

        FallbackToTarException(String message) {
            super(message);
        }
    }

    private final Shell shell;
    private final String parentDirectory;
    private final String scratchDirectory;
    private final Map<String, Quantity> resourceLimits;
    private final boolean runsAsRoot;

    /**
     * @param parentDirectory the directory in which the volume is mounted as {@code data}, with a trailing slash
     * @param scratchDirectory a writable directory outside the volume
     * @param resourceLimits those of the container
     * @param runsAsRoot whether the container runs as root
     */
    Restic(
            Shell shell,
            String parentDirectory,
            String scratchDirectory,
            Map<String, Quantity> resourceLimits,
            boolean runsAsRoot) {
        this.shell = shell;
        this.parentDirectory = parentDirectory;
        this.scratchDirectory = scratchDirectory;
        this.resourceLimits = resourceLimits;
        this.runsAsRoot = runsAsRoot;
    }

    /** Returns whether the image has restic 0.18 or later. */
    boolean isInstalled() throws IOException {
        return SUPPORTED_VERSION_PATTERN
                .matcher(runAndReadLastLine("restic version 2> /dev/null; true"))
                .matches();
    }

    /** Configures restic for the session, and checks that it reaches the operator. */
    void connect(ResticSession session) throws IOException, FallbackToTarException {
        shell.write(
                scratchDirectory + "/environment",
                environment(session).entrySet().stream()
                        .map(each ->
                                "export " + each.getKey() + "=" + AcknowledgedCommand.quote(each.getValue()) + "\n")
                        .collect(Collectors.joining()));
        runAndReadLastLine(withEnvironment(
                "echo \"$CA_BUNDLE\" > \"$RESTIC_CACERT\"; timeout -s KILL %d restic cat config --no-lock > /dev/null 2>&1; true"
                        .formatted(CONNECT_TIMEOUT_SECONDS)));
        if (!session.hasReceivedRequest()) {
            throw new FallbackToTarException(
                    "the data mover cannot reach the operator at %s: in your NetworkPolicies, allow that port of the operator's pod from pods with the label %s"
                            .formatted(session.url(), ExecPods.HELPER_LABEL));
        }
    }

    private Map<String, String> environment(ResticSession session) {
        Map<String, String> variables = new HashMap<>(session.environment());
        variables.put("CA_BUNDLE", session.caBundle());
        variables.put("RESTIC_CACERT", scratchDirectory + "/ca.crt");
        variables.put("RESTIC_CACHE_DIR", scratchDirectory + "/cache");
        variables.put("TMPDIR", scratchDirectory);
        variables.put("NO_PROXY", "*");
        variables.put("RESTIC_PROGRESS_FPS", "0.5");
        // A clone has another device number, which would change every tree.
        variables.put("RESTIC_FEATURES", "device-id-for-hardlinks");
        // restic has buffers for each CPU that it may use.
        variables.put(
                "GOMAXPROCS",
                Long.toString(findResourceLimit("cpu")
                        .map(cpus -> (long) Math.ceil(cpus))
                        .orElse(2L)));
        findResourceLimit("memory")
                .ifPresent(bytes -> variables.put("GOMEMLIMIT", Long.toString((long) (bytes * 0.75))));
        return variables;
    }

    private Optional<Double> findResourceLimit(String resource) {
        return Optional.ofNullable(resourceLimits.get(resource))
                .map(limit -> limit.getNumericalAmount().doubleValue())
                .filter(amount -> amount > 0);
    }

    /**
     * @param clone whether the volume is a clone, whose inode numbers and change times may differ in each run
     * @param progress receives the number of bytes done so far
     */
    public Result backup(ResticSession session, ExcludedPaths excluded, boolean clone, LongConsumer progress)
            throws IOException, FallbackToTarException {
        List<String> arguments =
                new ArrayList<>(List.of("backup", TreeWalker.ROOT_DIRECTORY_NAME, "--no-scan", "--host=davit"));
        session.snapshotId().ifPresent(previous -> arguments.add("--parent=" + previous));
        arguments.addAll(excluded.excludeOptions(parentDirectory + TreeWalker.ROOT_DIRECTORY_NAME));
        if (!runsAsRoot) {
            arguments.add("--exclude=" + parentDirectory + TreeWalker.ROOT_DIRECTORY_NAME + "/lost+found");
        }
        if (clone) {
            arguments.add("--ignore-inode");
        }
        return run(
                session,
                arguments,
                new ResticOutputParser(parentDirectory + TreeWalker.ROOT_DIRECTORY_NAME, true, progress));
    }

    /** Restores the files and flushes them to disk. What an interrupted attempt has written is not downloaded again. */
    public Result restore(ResticSession session, VolumeReader volume, LongConsumer progress)
            throws IOException, FallbackToTarException {
        Result result = run(
                session,
                List.of(
                        "restore",
                        session.snapshotId().orElseThrow(),
                        "--target=" + parentDirectory,
                        "--no-lock",
                        "--sparse",
                        "--exclude-xattr=security.selinux"),
                new ResticOutputParser(parentDirectory + TreeWalker.ROOT_DIRECTORY_NAME, false, progress));
        runAndReadLastLine("sync -f " + AcknowledgedCommand.quote(parentDirectory + TreeWalker.ROOT_DIRECTORY_NAME));
        return runsAsRoot
                ? result
                : new Result(
                        result.bytes(),
                        Stream.concat(result.warnings().stream(), metadataWarnings(volume).stream())
                                .toList());
    }

    /** Without root, restic silently omits the metadata that it may not set. */
    private List<String> metadataWarnings(VolumeReader volume) throws IOException {
        List<String> ids = List.of(runAndReadLastLine("echo $(id -u) $(id -G)").split(" ", -1));
        FileProblems problems = FileProblems.forWarnings();
        volume.forEachFile(
                List.of(),
                file -> {
                    if (file.path().isEmpty() || file.path().equals("lost+found")) {
                        return;
                    }
                    if (!ids.getFirst().equals(Long.toString(file.uid()))
                            || ids.lastIndexOf(Long.toString(file.gid())) < 1) {
                        problems.add(FileProblems.OWNER_CHANGED_PROBLEM, "./" + file.path());
                    }
                    if (file.attributeNames().contains("security.capability")) {
                        problems.add(FileProblems.ATTRIBUTES_LOST_PROBLEM, "./" + file.path());
                    }
                },
                (_, _) -> {});
        return problems.messages();
    }

    private Result run(ResticSession session, List<String> arguments, ResticOutputParser messages)
            throws IOException, FallbackToTarException {
        String script = "restic --json -o rest.connections=%d %s 2>&1; printf '\\n%s%%d\\n' $?"
                .formatted(
                        ResticSession.MAX_CONNECTIONS,
                        arguments.stream().map(AcknowledgedCommand::quote).collect(Collectors.joining(" ")),
                        ResticOutputParser.EXIT_CODE_PREFIX);
        shell.run(withEnvironment(script), messages.andThen(_ -> session.throwIfFailed()));
        return messages.result();
    }

    private String withEnvironment(String script) {
        return "cd %s && . %s || exit 1; %s"
                .formatted(
                        AcknowledgedCommand.quote(parentDirectory),
                        AcknowledgedCommand.quote(scratchDirectory + "/environment"),
                        script);
    }

    private String runAndReadLastLine(String script) throws IOException {
        StringBuilder last = new StringBuilder();
        shell.run(script, line -> last.replace(0, last.length(), line));
        return last.toString();
    }
}
