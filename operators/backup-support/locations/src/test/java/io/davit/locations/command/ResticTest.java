package io.davit.locations.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.model.json.Json;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.FileBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.restic.ResticRepositoryView;
import io.davit.repository.restic.ResticServer;
import io.davit.repository.restic.VolumeReader;
import io.davit.repository.restic.VolumeWriter;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunWriter;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The machine's restic and tar, run with the data mover's scripts against the operator's server. */
@Tag("e2e")
@Timeout(240)
class ResticTest {

    private static final String SERIES = "shop/nightly";

    private static final String CREATE_FILES_SCRIPT = """
            chmod 2750 .; chown 70:71 .
            mkdir -m 1777 empty; mkdir sub
            head -c 5000000 /dev/urandom >sub/large; chown 1000700000:1000700001 sub/large
            setfattr -n user.a=b -v 0x00ff0a10 sub/large; setfattr -n user.empty sub; ln sub/large hard
            ln -s "$(printf 'to\\377%0150d' 0)" link
            echo 1 >"$(printf 'n\\376"ü\\\\\\t\\302\\205')"; echo 2 >"$(printf %0200d 0)"
            head -c 700001 /dev/urandom >sparse; truncate -s 20M sparse; echo middle >>sparse; truncate -s 40M sparse
            truncate -s 4M hole
            install -m 4755 /dev/null setuid; touch -d 1960-02-03T04:05:06.25Z setuid
            mkfifo pipe; mknod null c 1 3
            """;

    private static final String DESCRIBE_FILES_SCRIPT = """
            { find . -printf '%p %y %m %U:%G %n %l %T@\\n'; find . -type f -exec sha256sum {} +
              find . -type f -size +1M -printf '%p %S\\n' | awk '$2 < 0.5 { print $1, "is sparse" }'
              find . -type c -exec stat -c '%n %t %T' {} +; getfattr -R -h -d -e hex .; } | LC_ALL=C sort | cat -v
            """;

    @TempDir
    Path temp;

    private final DataMover dataMover = DataMover.DEFAULT.withResticServer(
            new ResticServer(InetAddress.getLoopbackAddress(), 0, Clock.systemUTC()), 1);
    private final List<String> outputLines = new ArrayList<>();
    private Repository repository;

    @BeforeEach
    void openRepository() {
        repository = Repository.open(
                new FileBlobStore(temp.resolve("location")), KeyEncryptionKey.of(new byte[32]), Clock.systemUTC());
    }

    @Test
    void resticAndTarRestoreEveryKindOfFile() throws Exception {
        sh("from", CREATE_FILES_SCRIPT);
        Run run = backUp("first", "from", ExcludedPaths.NONE);

        assertThat(restore(run, "restic", true)).isEmpty();
        sh("restic", "truncate -s 100 hard; rm pipe");
        assertThat(restore(run, "restic", true)).isEmpty();
        assertThat(extractWithTar(run, "tar")).isEmpty();

        String original = sh("from", DESCRIBE_FILES_SCRIPT);
        assertThat(sh("restic", DESCRIBE_FILES_SCRIPT))
                .contains("./sparse is sparse")
                .isEqualTo(original);
        assertThat(sh("tar", DESCRIBE_FILES_SCRIPT)).isEqualTo(original);
    }

    @Test
    void warnsAboutChangedOwnersOnNonRootRestore() throws Exception {
        sh("from", "touch own other; chown 1234:1234 own");
        Run run = backUp("first", "from", ExcludedPaths.NONE);
        sh("to", "chmod 777 . ../..");

        assertThat(restore(run, "to", false))
                .containsExactly("files restored with another owner or group (1): ./other");
    }

    @Test
    void failsBackupOnUnreadableFile() throws Exception {
        sh("from", "chmod 777 ../..; mkdir -m 700 lost+found; install -m 600 /dev/null secret");
        try (RunWriter run = repository.beginRun(new RunId(SERIES, "first"))) {
            assertThatThrownBy(() -> new ResticTransfer(dataMover)
                            .attempt(
                                    newRestic("from", false),
                                    () -> run.beginVolume("shop/data").map(VolumeWriter::openView),
                                    (restic, session) -> restic.backup(session, ExcludedPaths.NONE, false, _ -> {})))
                    .hasMessage("files not readable (1): ./secret; first cause: permission denied");
        }
    }

    @Test
    void incrementalBackupOfCloneStaysValidAfterGc() throws Exception {
        sh("from", "for i in $(seq 20); do head -c 400K /dev/urandom >$i; done");
        Run first = backUp("first", "from", ExcludedPaths.NONE);
        sh("clone", "cp -a ../../from/data/. .");
        Run second = backUp("second", "clone", ExcludedPaths.NONE);
        assertThat(outputLines).anyMatch(line -> line.contains("\"files_new\":0"));
        assertThat(second.storedBytes()).isLessThan(20_000);

        sh("clone", "rm $(seq 18)");
        Run third = backUp("third", "clone", ExcludedPaths.NONE);
        repository.delete(first.id());
        repository.delete(second.id());
        repository.collectGarbage(Duration.ZERO);
        repository.collectGarbage(Duration.ZERO);

        assertThat(repository.storedBytes()).isLessThan(1_000_000);
        assertThat(sh(
                        "plain",
                        "export RESTIC_PASSWORD=%s RESTIC_REPOSITORY=../../location/%s; restic --no-cache check --read-data; restic --no-cache restore latest -t .."
                                .formatted(
                                        repository.resticPassword(),
                                        third.volumes().getFirst().repository())))
                .contains("no errors were found")
                .doesNotContain("additional files");
        assertThat(sh("plain", DESCRIBE_FILES_SCRIPT)).isEqualTo(sh("clone", DESCRIBE_FILES_SCRIPT));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"printf flip | dd conv=notrunc bs=1 seek=1000 of=$pack", "truncate -s -2000 $pack", "rm $pack"})
    void corruptPackAffectsOnlyItsFilesUntilNextBackup(String damage) throws Exception {
        sh("from", "head -c 400K /dev/urandom >lost");
        backUp("first", "from", ExcludedPaths.NONE);
        sh("from", "echo intact >kept");
        Run run = backUp("second", "from", ExcludedPaths.NONE);
        sh("from", "pack=$(find ../../location -size +300k); " + damage);

        assertThatThrownBy(() -> restore(run, "restic", true))
                .hasMessageStartingWith("files missing or incomplete (1): ./lost;");
        assertThat(extractWithTar(run, "tar")).containsExactly("lost");
        assertThat(sh("restic", "cat kept ../../tar/data/kept")).isEqualTo("intact\nintact\n");

        assertThatThrownBy(() -> verify(run)).isInstanceOf(RepositoryException.class);
        restore(backUp("third", "from", ExcludedPaths.NONE), "restic", true);
        restore(run, "earlier", true);
        assertThat(sh("earlier", DESCRIBE_FILES_SCRIPT)).isEqualTo(sh("from", DESCRIBE_FILES_SCRIPT));
        repository.assessDamage();
        verify(run);
        assertThat(sh("restic", DESCRIBE_FILES_SCRIPT)).isEqualTo(sh("from", DESCRIBE_FILES_SCRIPT));
    }

    @ParameterizedTest
    @ValueSource(strings = {"repair index", "prune --max-unused 0 --repack-small"})
    void runsSurviveWhatResticCheckAdvises(String advice) throws Exception {
        sh("from", "for i in $(seq 20); do head -c 100K /dev/urandom >$i; done");
        Run first = backUp("first", "from", ExcludedPaths.NONE);
        String original = sh("from", DESCRIBE_FILES_SCRIPT);
        sh("from", "echo more >added");
        backUp("second", "from", ExcludedPaths.NONE);
        sh("from", "rm $(seq 18)");
        backUp("third", "from", ExcludedPaths.NONE);
        String restic = "RESTIC_PASSWORD=%s restic --no-cache -r ../../location/%s "
                .formatted(
                        repository.resticPassword(), first.volumes().getFirst().repository());

        sh("plain", restic + advice);
        assertThat(repository.findCorruption()).isNotEmpty();
        repository.assessDamage();
        repository.collectGarbage(Duration.ZERO);
        repository.collectGarbage(Duration.ZERO);

        assertThat(repository.runs()).hasSize(3).allSatisfy(this::verify);
        assertThat(sh("plain", restic + "check --read-data")).contains("no errors were found");
        restore(first, "to", true);
        assertThat(sh("to", DESCRIBE_FILES_SCRIPT)).isEqualTo(original);
    }

    @Test
    void recoversFromCorruptParentTreeOnRetry() throws Exception {
        sh("from", "head -c 400K /dev/urandom >file");
        backUp("first", "from", ExcludedPaths.NONE);
        sh(
                "from",
                "printf flip | dd conv=notrunc bs=1 seek=30 of=$(find ../../location/restic/*/data -type f -size -9k)");

        assertThatThrownBy(() -> backUp("second", "from", ExcludedPaths.NONE))
                .hasMessageContaining("the run starts again without it");
        assertThat(backUp("second", "from", ExcludedPaths.NONE).storedBytes()).isLessThan(20_000);
    }

    @Test
    void resticTarAndFindExcludeTheSamePaths() throws Exception {
        sh(
                "from",
                "mkdir -p cache logs/old app/cache; touch cache/a logs/a.gz logs/old/b.gz app/cache/c \"it's \\$HOME\"");
        ExcludedPaths excluded = new ExcludedPaths(List.of("cache", "logs/*.gz", "it's $HOM?"));
        restore(backUp("first", "from", excluded), "restic", true);

        assertThat(List.of(
                        sh("restic", "find . -type f"),
                        sh("from", "find . " + excluded.pruneExpression() + "-type f -print"),
                        sh("from", commandLine(Tar.GNU.createCommand(".", excluded)) + " | tar t | grep -v /$")))
                .allSatisfy(files ->
                        assertThat(files.lines()).containsExactlyInAnyOrder("./logs/old/b.gz", "./app/cache/c"));
    }

    private Run backUp(String name, String directory, ExcludedPaths excluded) throws IOException {
        try (RunWriter writer = repository.beginRun(new RunId(SERIES, name))) {
            VolumeWriter volume = writer.beginVolume("shop/data").orElseThrow();
            volume.finish(transfer(
                            newRestic(directory, true),
                            volume.openView(),
                            (restic, session) -> restic.backup(session, excluded, directory.equals("clone"), _ -> {}))
                    .bytes());
            Run run = writer.commit(Json.object());
            verify(run);
            return run;
        }
    }

    private void verify(Run run) {
        try (VolumeReader volume = openVolume(run)) {
            volume.verify(true);
        }
    }

    private List<String> restore(Run run, String directory, boolean root) throws IOException {
        try (VolumeReader volume = openVolume(run)) {
            return transfer(
                            newRestic(directory, root),
                            volume.openView(),
                            (restic, session) -> restic.restore(session, volume, _ -> {}))
                    .warnings();
        }
    }

    private Restic.Result transfer(Restic restic, ResticRepositoryView view, ResticTransfer.Operation operation)
            throws IOException {
        ResticTransfer transfer = new ResticTransfer(dataMover);
        return transfer.attempt(restic, () -> Optional.of(view), operation)
                .orElseThrow(() -> new AssertionError(transfer.fallbackWarning() + " " + outputLines));
    }

    /** Returns the damaged files. */
    private List<String> extractWithTar(Run run, String directory) throws IOException {
        List<String> damaged = new ArrayList<>();
        try (VolumeReader volume = openVolume(run);
                InputStream tar = volume.openTar(List.of(), true, (file, _) -> damaged.add(file))) {
            Files.copy(tar, temp.resolve("archive"));
        }
        assertThat(sh(directory, "LC_ALL=C " + commandLine(Tar.GNU.extractCommand(".")) + " <../../archive"))
                .isEmpty();
        return damaged;
    }

    private VolumeReader openVolume(Run run) {
        return repository.openRun(run.id()).open(run.volumes().getFirst());
    }

    private Restic newRestic(String directory, boolean root) throws IOException {
        Path scratch = Files.createTempDirectory(temp, "scratch");
        // The program may be in a directory that only root can enter.
        sh(directory, "chmod 777 %1$s; cp \"$(command -v restic)\" %1$s".formatted(scratch));
        String shell = "PATH=" + scratch + ":$PATH " + (root ? "" : "setpriv --reuid 1234 --regid 1234 --clear-groups ")
                + "sh -c ";
        return new Restic(
                new Restic.Shell() {
                    @Override
                    public void run(String script, Consumer<String> lines) throws IOException {
                        sh(directory, shell + AcknowledgedCommand.quote(script))
                                .lines()
                                .filter(line -> !line.isBlank())
                                .forEach(lines.andThen(outputLines::add));
                    }

                    @Override
                    public void write(String file, String content) throws IOException {
                        Files.writeString(Path.of(file), content);
                    }
                },
                temp.resolve(directory) + "/",
                scratch.toString(),
                dataMover.resources().getLimits(),
                root);
    }

    private static String commandLine(List<String> command) {
        return command.stream().map(AcknowledgedCommand::quote).collect(Collectors.joining(" "));
    }

    private String sh(String directory, String script) throws IOException {
        Path file = Files.writeString(temp.resolve("script"), script);
        Process process = new ProcessBuilder("sh", "-e", file.toString())
                .directory(Files.createDirectories(temp.resolve(directory).resolve("data"))
                        .toFile())
                .redirectErrorStream(true)
                .start();
        String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.onExit().join().exitValue()).as(printed).isZero();
        return printed;
    }
}
