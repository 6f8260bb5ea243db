package io.davit.storage.etcd;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A local etcd process, accessed with etcdctl. */
public final class EtcdServer implements AutoCloseable {

    private static final Path ETCDCTL_PATH = Path.of("/usr/bin/etcdctl");

    private final Path directory;
    private final LocalEtcd etcd;
    private final List<String> clientFlags;

    private EtcdServer(Path directory, LocalEtcd etcd, String... access) {
        this.directory = directory;
        this.etcd = etcd;
        this.clientFlags = List.of(access);
    }

    /** @param directory holds the log, and the data directory {@code data}, which may already exist */
    public static EtcdServer start(Path directory, String... flags) throws IOException, InterruptedException {
        return new EtcdServer(directory, LocalEtcd.start(directory.resolve("data"), flags)).awaitReady();
    }

    /**
     * Starts an etcd that requires client certificates.
     *
     * @param certificates the etcd certificates that {@code davit certs} writes
     */
    public static EtcdServer startSecure(Path directory, Path certificates) throws IOException, InterruptedException {
        return new EtcdServer(
                        directory,
                        LocalEtcd.startSecure(directory.resolve("data"), certificates),
                        "--cacert=" + certificates.resolve("etcd/ca.crt"),
                        "--cert=" + certificates.resolve("apiserver-etcd-client.crt"),
                        "--key=" + certificates.resolve("apiserver-etcd-client.key"))
                .awaitReady();
    }

    /**
     * Starts members from existing data.
     *
     * @param directory has a subdirectory for each member, as for {@link #start}
     * @param cluster etcd's {@code --initial-cluster}, with one URL for each member
     */
    public static List<EtcdServer> startMembers(Path directory, String cluster)
            throws IOException, InterruptedException {
        List<CompletableFuture<EtcdServer>> starting = new ArrayList<>();
        for (String member : cluster.split(",")) {
            String[] nameAndUrl = member.split("=");
            Path memberDirectory = directory.resolve(nameAndUrl[0]);
            // Start them concurrently, because each waits for the others.
            starting.add(CompletableFuture.supplyAsync(
                    () -> new EtcdServer(
                            memberDirectory,
                            LocalEtcd.start(
                                    memberDirectory.resolve("data"),
                                    "--name=" + nameAndUrl[0],
                                    "--listen-peer-urls=" + nameAndUrl[1],
                                    "--initial-advertise-peer-urls=" + nameAndUrl[1],
                                    "--initial-cluster=" + cluster,
                                    "--heartbeat-interval=100",
                                    "--election-timeout=1000")),
                    Thread::startVirtualThread));
        }
        List<EtcdServer> members =
                starting.stream().map(CompletableFuture::join).toList();
        for (EtcdServer member : members) {
            member.awaitReady();
        }
        return members;
    }

    private EtcdServer awaitReady() throws IOException, InterruptedException {
        try {
            runEtcdctl("--dial-timeout=20s", "--command-timeout=20s", "get", "ready");
            return this;
        } catch (IOException | IllegalStateException e) {
            close();
            throw new IllegalStateException(Files.readString(directory.resolve("data.log")), e);
        }
    }

    public String url() {
        return etcd.url().toString();
    }

    /** Returns the command's output. */
    public String runEtcdctl(String... arguments) throws IOException, InterruptedException {
        return runEtcdctl("", arguments);
    }

    /** All lines in one transaction, such as {@code put name "value"}. */
    public void runTransaction(List<String> operations) throws IOException, InterruptedException {
        runEtcdctl("\n" + String.join("\n", operations) + "\n\n\n", new String[] {"txn"});
    }

    /** A snapshot as {@code etcdctl snapshot save} writes it. */
    public Path saveSnapshot(String name) throws IOException, InterruptedException {
        Path snapshot = directory.resolve(name);
        runEtcdctl("snapshot", "save", snapshot.toString());
        return snapshot;
    }

    private String runEtcdctl(String input, String[] arguments) throws IOException, InterruptedException {
        List<String> command = Stream.of(
                        Stream.of(ETCDCTL_PATH.toString(), "--endpoints=" + url()),
                        clientFlags.stream(),
                        Stream.of(arguments))
                .flatMap(part -> part)
                .toList();
        Path in = Files.writeString(Files.createTempFile(directory, "in", ""), input);
        Path out = Files.createTempFile(directory, "out", "");
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("ETCDCTL_API", "3");
        Process client = builder.redirectErrorStream(true)
                .redirectInput(in.toFile())
                .redirectOutput(out.toFile())
                .start();
        if (!client.waitFor(60, TimeUnit.SECONDS) || client.exitValue() != 0) {
            client.destroyForcibly();
            throw new IllegalStateException(Files.readString(out, StandardCharsets.UTF_8));
        }
        return Files.readString(out, StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        etcd.close();
    }
}
