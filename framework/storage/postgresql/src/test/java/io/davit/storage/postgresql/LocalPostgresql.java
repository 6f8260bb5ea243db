package io.davit.storage.postgresql;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.port.FreePort;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A PostgreSQL server on loopback, with the database {@code shop} of a user who is not a superuser. */
public final class LocalPostgresql implements AutoCloseable {

    public static final String PASSWORD = "s3cr3t-of-shop";

    private final Path directory;
    private final int port = FreePort.next();
    private final List<Process> poolers = new ArrayList<>();
    private @Nullable Process server;

    private LocalPostgresql() throws IOException {
        directory = Files.createTempDirectory("postgresql-");
        if (isRoot()) {
            Files.setOwner(
                    directory,
                    directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
        }
    }

    /** @param settings lines for {@code postgresql.conf}. Without them, nothing is synced, because a test kills no machine. */
    public static LocalPostgresql start(String... settings) throws IOException {
        LocalPostgresql postgresql = new LocalPostgresql();
        postgresql.run("initdb", "-D", "data", "-U", "admin", "--auth=trust", "--no-sync", "--no-locale", "-E", "UTF8");
        Files.writeString(
                postgresql.directory.resolve("data/postgresql.conf"),
                "listen_addresses = '127.0.0.1'\nunix_socket_directories = ''\nfsync = off\n"
                        + String.join("\n", settings));
        Files.writeString(postgresql.directory.resolve("data/pg_hba.conf"), """
                host all,replication admin 127.0.0.1/32 trust
                host all all 127.0.0.1/32 scram-sha-256
                """);
        postgresql.restart();
        postgresql.psql(
                "postgres",
                "-c",
                "CREATE USER shop PASSWORD '" + PASSWORD + "'",
                "-c",
                "CREATE DATABASE shop OWNER shop");
        return postgresql;
    }

    /** Returns a stopped copy of the files. With {@code --write-recovery-conf}, it starts as a standby of this server. */
    public LocalPostgresql baseBackup(String... options) throws IOException {
        LocalPostgresql copy = new LocalPostgresql();
        copy.run(concat(
                List.of(
                        "pg_basebackup",
                        "-D",
                        "data",
                        "-h",
                        "127.0.0.1",
                        "-p",
                        "" + port,
                        "-U",
                        "admin",
                        "--checkpoint=fast",
                        "--no-sync"),
                options));
        return copy;
    }

    public int port() {
        return port;
    }

    public String url() {
        return url(port);
    }

    /** Returns a URL with the credentials, which tries all these ports. */
    public static String url(int... ports) {
        return "jdbc:postgresql://%s/shop?user=shop&password=%s"
                .formatted(
                        String.join(
                                ",",
                                Arrays.stream(ports)
                                        .mapToObj(each -> "127.0.0.1:" + each)
                                        .toList()),
                        PASSWORD);
    }

    /** Runs statements in the database as a superuser, and returns the output. */
    public String sql(String statements) {
        return psql("shop", "-c", statements);
    }

    public void dump(String name) {
        run("pg_dump", "-h", "127.0.0.1", "-p", "" + port, "-U", "admin", "--clean", "--if-exists", "-f", name, "shop");
    }

    public void loadDump(String name) {
        psql("shop", "--single-transaction", "-f", name);
    }

    /** Starts PgBouncer in transaction mode with fewer connections than a store uses, and returns its port. */
    public int startPgBouncer() throws IOException {
        int poolerPort = FreePort.next();
        Files.writeString(directory.resolve("users.txt"), "\"shop\" \"" + PASSWORD + "\"\n");
        Files.writeString(directory.resolve("pgbouncer.ini"), """
                [databases]
                shop = host=127.0.0.1 port=%d
                [pgbouncer]
                listen_addr = 127.0.0.1
                listen_port = %d
                unix_socket_dir =
                auth_type = scram-sha-256
                auth_file = users.txt
                pool_mode = transaction
                default_pool_size = 3
                """.formatted(port, poolerPort));
        poolers.add(spawn("pgbouncer", "pgbouncer.ini"));
        awaitReady(poolerPort);
        return poolerPort;
    }

    /** Starts the server, with the data that it had. */
    public void restart() throws IOException {
        restartOn(port);
    }

    /** Starts the server, such as in the place of another one. */
    public void restartOn(int listenPort) throws IOException {
        server = spawn("postgres", "-D", "data", "-p", "" + listenPort);
        awaitReady(listenPort);
    }

    /** Restarts the server with a self-signed certificate. */
    public void enableTls() throws IOException {
        run("openssl req -x509 -nodes -newkey rsa:2048 -subj /CN=db -keyout data/server.key -out data/server.crt"
                .split(" "));
        sql("ALTER SYSTEM SET ssl = on");
        kill();
        restart();
    }

    public void promote() {
        run("pg_ctl", "promote", "-D", "data", "--wait");
    }

    /** Sends SIGKILL to all processes of the server. */
    public void kill() throws IOException {
        if (server != null) {
            signal("STOP"); // so that it forks no further process
            List<ProcessHandle> children = server.descendants().toList();
            children.forEach(ProcessHandle::destroyForcibly);
            server.destroyForcibly().onExit().join();
            Await.atMost(Duration.ofSeconds(30))
                    .until(() -> children.stream()
                            .allMatch(child -> child.info().command().isEmpty()));
            server = null;
            Files.deleteIfExists(directory.resolve("data/postmaster.pid"));
        }
    }

    /** Sends a signal, such as STOP or CONT, to all processes of the server. */
    public void signal(String name) throws IOException {
        Process running = Objects.requireNonNull(server);
        new ProcessBuilder("sh", "-c", "kill -%s %d; kill -%1$s $(pgrep -P %2$d)".formatted(name, running.pid()))
                .start()
                .onExit()
                .join();
    }

    @Override
    public void close() throws IOException {
        poolers.forEach(Process::destroyForcibly);
        if (server != null) {
            // Unlike SIGKILL, it releases the shared memory.
            signal("CONT");
            run("pg_ctl", "stop", "-D", "data", "--mode=immediate");
            server = null;
        }
        new ProcessBuilder("rm", "-r", directory.toString()).start().onExit().join();
    }

    private String psql(String database, String... options) {
        return run(concat(
                List.of(
                        "psql",
                        "-XAtq",
                        "-v",
                        "ON_ERROR_STOP=1",
                        "-h",
                        "127.0.0.1",
                        "-p",
                        "" + port,
                        "-U",
                        "admin",
                        "-d",
                        database),
                options));
    }

    private void awaitReady(int listenPort) {
        Await.atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(100))
                .alias("the server starts; see " + directory.resolve("log"))
                .untilAsserted(
                        () -> run("pg_isready", "-h", "127.0.0.1", "-p", "" + listenPort, "-U", "shop", "-d", "shop"));
    }

    private Process spawn(String... command) throws IOException {
        return processOf(command)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("log").toFile()))
                .start();
    }

    private String run(String... command) {
        try {
            Process process = processOf(command).start();
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            assertThat(process.onExit().join().exitValue()).as(output).isZero();
            return output.strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** PostgreSQL does not run as root. */
    private ProcessBuilder processOf(String... command) {
        List<String> line = new ArrayList<>(List.of(command));
        line.set(0, findProgram(command[0]));
        if (isRoot()) {
            line.addAll(0, List.of("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups"));
        }
        ProcessBuilder builder =
                new ProcessBuilder(line).directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("PG"));
        return builder;
    }

    private static String findProgram(String name) {
        return Stream.of((System.getProperty("davit.postgresql", "/usr/lib/postgresql/15/bin")
                                + File.pathSeparator
                                + System.getenv("PATH"))
                        .split(File.pathSeparator))
                .map(each -> Path.of(each, name))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(name + " is not on the PATH"))
                .toString();
    }

    private static String[] concat(List<String> first, String... rest) {
        return Stream.concat(first.stream(), Stream.of(rest)).toArray(String[]::new);
    }

    private static boolean isRoot() {
        return System.getProperty("user.name").equals("root");
    }
}
