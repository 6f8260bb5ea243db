package io.davit.admin.membership;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * An etcd child process that exits with this JVM, even if the JVM is killed.
 *
 * <p>An intermediate shell waits for EOF on its stdin, which the operating system closes when the JVM exits. If etcd is
 * still orphaned, for example because the shell was killed, it is stopped before another etcd starts on the same data.
 */
final class EtcdProcess implements AutoCloseable {

    /* Ctrl-C is for this process: it still needs etcd to say goodbye. */
    private static final String EXIT_WITH_PARENT_SCRIPT = """
            trap '' INT HUP
            exec 3<&0
            "$@" </dev/null 3<&- >&2 &
            etcd=$!
            echo "$etcd"
            { read -r _ <&3; kill "$etcd"; } >&2 &
            wait "$etcd"
            code=$?
            kill "$!" 2>/dev/null
            exit "$code"
            """;

    private static final String PID_FILE = "pid";
    private static final long SHUTDOWN_TIMEOUT_SECONDS = 15;

    private final Process shellProcess;
    private final Optional<ProcessHandle> etcdHandle;
    private final EtcdLog log;

    private EtcdProcess(Process shellProcess, Optional<ProcessHandle> etcdHandle, EtcdLog log) {
        this.shellProcess = shellProcess;
        this.etcdHandle = etcdHandle;
        this.log = log;
    }

    /**
     * @param command the etcd command line, which includes {@code dataDirFlag}
     * @param dataDirFlag the data directory flag, which identifies the process
     * @param etcdDirectory the directory for the log and the PID file
     */
    static EtcdProcess start(List<String> command, String dataDirFlag, Path etcdDirectory) throws IOException {
        stopOrphan(dataDirFlag, etcdDirectory);
        List<String> line = new ArrayList<>();
        Executables.find("setsid").ifPresent(setsid -> line.add(setsid.toString()));
        line.addAll(List.of("sh", "-c", EXIT_WITH_PARENT_SCRIPT, "etcd"));
        line.addAll(command);
        EtcdLog log = EtcdLog.open(etcdDirectory.resolve("etcd.log"));
        Process shell = new ProcessBuilder(line)
                .redirectError(ProcessBuilder.Redirect.appendTo(log.file().toFile()))
                .start();
        String pid = shell.inputReader().readLine();
        if (pid == null) {
            throw new IOException("cannot start a shell: " + log.exitReason());
        }
        Files.writeString(etcdDirectory.resolve(PID_FILE), pid);
        return new EtcdProcess(shell, ProcessHandle.of(Long.parseLong(pid)), log);
    }

    /** Stops an orphaned etcd that is still using the data directory. */
    static void stopOrphan(String dataDirFlag, Path etcdDirectory) throws IOException {
        Path pidFile = etcdDirectory.resolve(PID_FILE);
        if (!Files.exists(pidFile)) {
            return;
        }
        String pid = Files.readString(pidFile).strip();
        if (pid.matches("[0-9]{1,18}")) {
            ProcessHandle.of(Long.parseLong(pid))
                    .filter(process -> Stream.of(process.info().arguments().orElse(new String[0]))
                            .anyMatch(dataDirFlag::equals))
                    .ifPresent(EtcdProcess::terminate);
        }
        Files.delete(pidFile);
    }

    private static void terminate(ProcessHandle process) {
        process.destroy();
        try {
            process.onExit().get(SHUTDOWN_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException frozen) {
            process.destroyForcibly();
            process.onExit().join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    boolean isAlive() {
        return shellProcess.isAlive();
    }

    /** Waits until the process exits. */
    void awaitExit() throws InterruptedException {
        shellProcess.waitFor();
    }

    EtcdLog log() {
        return log;
    }

    /** Shuts etcd down gracefully. */
    @Override
    public void close() {
        try {
            shellProcess.getOutputStream().close();
            if (!shellProcess.waitFor(SHUTDOWN_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                etcdHandle.ifPresent(ProcessHandle::destroyForcibly);
                shellProcess.waitFor();
            }
        } catch (IOException e) {
            etcdHandle.ifPresent(ProcessHandle::destroy);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
