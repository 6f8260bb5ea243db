package io.davit.app.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.app.Davit;
import io.davit.await.Await;
import io.davit.cri.linux.HostInfo;
import io.davit.cri.linux.ProcessRunner;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A machine with containerd, in network, mount and PID namespaces of its own. It has no route to the outside, and pulls images from a {@link RegistryMock} or
 * fails at a closed port. Closing it, or the end of the tests' JVM, removes everything that ran in it.
 */
final class TestMachine implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String UNREACHABLE_PROXY_URL = "http://127.0.0.1:9";

    private final Path directory;
    private final String name;
    private final String cgroup = "davit-test-" + UUID.randomUUID();
    private final Process unshareProcess;
    private final long initPid;
    private Daemon containerd;

    /** Of a command. */
    record Result(int exitCode, String output) {

        String requireSuccess() {
            assertThat(exitCode).as(output).isZero();
            return output.strip();
        }
    }

    /** A process that keeps running in the machine. */
    record Daemon(Process nsenter, Path log) {

        String output() {
            return read(log);
        }

        /** Waits for a line that contains the text. */
        String awaitLine(String text) {
            eventually(() -> {
                boolean alive = nsenter.isAlive();
                if (!output().contains(text) && !alive) {
                    throw new IllegalStateException("it has ended:\n" + output());
                }
                assertThat(output()).contains(text);
            });
            return output().lines()
                    .filter(line -> line.contains(text))
                    .findFirst()
                    .orElseThrow();
        }

        /** As the machine that runs the tests sees it. */
        ProcessHandle process() {
            eventually(() -> assertThat(
                            !nsenter.isAlive() || nsenter.children().findAny().isPresent())
                    .isTrue());
            return nsenter.children().findFirst().orElse(nsenter.toHandle());
        }

        void stop() {
            process().destroy();
            nsenter.onExit().join();
        }

        void kill() {
            process().destroyForcibly();
            nsenter.onExit().join();
        }
    }

    TestMachine(Path parent, String name) throws IOException {
        this.directory = Files.createDirectories(parent.resolve(name));
        this.name = name;
        try (InputStream script = TestMachine.class.getResourceAsStream("machine.sh")) {
            Files.copy(script, file("machine.sh"));
        }
        this.unshareProcess = new ProcessBuilder(
                        "unshare",
                        "--net",
                        "--mount",
                        "--uts",
                        "--pid",
                        "--fork",
                        "--mount-proc",
                        "sh",
                        file("machine.sh").toString(),
                        directory.toString(),
                        name)
                .redirectErrorStream(true)
                .start();
        assertThat(unshareProcess.inputReader().readLine()).isEqualTo("ready");
        this.initPid = unshareProcess.children().findFirst().orElseThrow().pid();
        this.containerd = startContainerd();
        Daemon registry = start(
                "registry",
                javaCommand(
                        "-Xmx32m", RegistryMock.class.getName(), file("images").toString()));
        registry.awaitLine("listening");
        eventually(() ->
                run("ctr", "-a", file("containerd.sock").toString(), "version").requireSuccess());
    }

    /** Fails, with the reason, where containers cannot run. */
    static void requireContainers() throws IOException, InterruptedException {
        assertThat(HostInfo.isLinux() && HostInfo.isRoot())
                .as("running as root on Linux")
                .isTrue();
        for (String program : List.of(
                "containerd",
                "ctr",
                "runc",
                "nft",
                "iptables",
                "ip",
                "conntrack",
                "kubectl",
                "curl",
                "unshare",
                "nsenter")) {
            assertThat(ProcessRunner.findExecutable(program))
                    .as(program + " on the PATH")
                    .isPresent();
        }
        assertThat(Path.of("/usr/lib/cni/ptp")).as("the CNI plugins").exists();
        assertThat(Path.of("/bin/busybox"))
                .as("a static busybox for the test images")
                .exists();
        assertThat(new ProcessBuilder("unshare", "--net", "--mount", "--pid", "--fork", "true")
                        .start()
                        .waitFor())
                .as("the exit code of creating namespaces")
                .isZero();
    }

    /** Its node then uses iptables, and nft is {@code ./nft}. */
    void hideNftables() {
        sh("cp $(command -v nft) nft && mount --bind /dev/null $(command -v nft)")
                .requireSuccess();
    }

    /** Gives it the address 192.168.77.1, on a cable whose other end is loose. */
    void createVethPair() {
        sh("ip link add eth0 type veth peer name peer0 && ip link set peer0 up && " + linkSetupScript("eth0", 1))
                .requireSuccess();
    }

    /** Takes the other end of that cable, with the address 192.168.77.2. */
    void connectTo(TestMachine other) {
        other.runToCompletion(
                        other.newProcessBuilder(List.of(
                                "nsenter",
                                "--target",
                                Long.toString(other.initPid),
                                "--net",
                                "ip",
                                "link",
                                "set",
                                "peer0",
                                "netns",
                                Long.toString(initPid))),
                        "")
                .requireSuccess();
        sh(linkSetupScript("peer0", 2)).requireSuccess();
    }

    private static String linkSetupScript(String link, int host) {
        return "ip address add 192.168.77.%d/24 dev %s && ip link set %s up && ip route add default dev %s"
                .formatted(host, link, link, link);
    }

    String name() {
        return name;
    }

    Path file(String name) {
        return directory.resolve(name);
    }

    Daemon containerd() {
        return containerd;
    }

    Daemon startContainerd() {
        containerd = start(
                "containerd",
                List.of(
                        "env",
                        "HTTP_PROXY=" + UNREACHABLE_PROXY_URL,
                        "HTTPS_PROXY=" + UNREACHABLE_PROXY_URL,
                        "containerd",
                        "--config",
                        file("containerd.toml").toString(),
                        "--root",
                        file("containerd").toString(),
                        "--state",
                        "/run/containerd",
                        "--address",
                        file("containerd.sock").toString()));
        return containerd;
    }

    /** Starts {@code davit} with the flags that keep a node inside this machine. */
    Daemon startNode(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--resolv-conf=" + file("resolv.conf"), "--cgroup-root=/" + cgroup));
        if (all.stream().noneMatch(each -> each.startsWith("--eviction-hard"))) {
            all.add("--eviction-hard="); // the disk of the tests may be nearly full
        }
        return startDavit(all.toArray(String[]::new));
    }

    Daemon startDavit(String... arguments) {
        return start("davit", davitCommand(arguments));
    }

    Result runDavit(String... arguments) {
        return runToCompletion(newProcessBuilder(nsenterCommand(davitCommand(arguments))), "");
    }

    Result run(String... command) {
        return runToCompletion(newProcessBuilder(nsenterCommand(List.of(command))), "");
    }

    Result sh(String script) {
        return run("sh", "-c", script);
    }

    /** Applies manifests. */
    void apply(String yaml, String... flags) {
        List<String> command = new ArrayList<>(List.of("kubectl", "apply", "--validate=false", "-f", "-"));
        command.addAll(List.of(flags));
        runToCompletion(newProcessBuilder(nsenterCommand(command)), "---\n" + yaml)
                .requireSuccess(); // kubectl takes a leading brace for JSON
    }

    /** The arguments are read by a shell. */
    String kubectl(String arguments) {
        return sh("kubectl " + arguments).requireSuccess();
    }

    Daemon start(String logName, List<String> command) {
        try {
            Path log = Files.createTempFile(directory, logName, ".log");
            return new Daemon(
                    newProcessBuilder(nsenterCommand(command))
                            .redirectOutput(log.toFile())
                            .start(),
                    log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What a node without pods must not have, one line each. An idle shim does not count: containerd may leave one when it is killed. */
    String listLeakedResources() {
        return sh("""
                ctr -a containerd.sock -n k8s.io containers list -q
                grep -F "$PWD/.davit" /proc/self/mountinfo
                ls .davit/node/pods /run/netns /var/log/pods /var/log/containers 2>/dev/null | grep -v ':$\\|^$'
                ls .davit/node/cni/davit 2>/dev/null | grep '^10'
                ip -o link | grep ': veth'
                ps -e -o comm= | grep -x 'sleep\\|httpd'
                true""").requireSuccess();
    }

    /** Repeats assertions until they hold. */
    static void eventually(Runnable assertions) {
        Await.atMost(TIMEOUT).pollInterval(Duration.ofMillis(300)).untilAsserted(assertions::run);
    }

    static List<String> javaCommand(String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                // Tests are over before the optimizing compiler pays; a benchmark runs as users do.
                Boolean.getBoolean("davit.node-bench") ? "-XX:+TieredCompilation" : "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:-UsePerfData",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-cp",
                System.getProperty("java.class.path")));
        command.addAll(List.of(arguments));
        return command;
    }

    private static List<String> davitCommand(String... arguments) {
        List<String> command = javaCommand("-Xms32m", "-Xmx400m", Davit.class.getName());
        if (Boolean.getBoolean("davit.node-bench")) {
            command.set(
                    command.indexOf("-XX:+UseSerialGC"),
                    "@" + Path.of("src/main/jvm.options").toAbsolutePath());
        }
        command.addAll(List.of(arguments));
        return command;
    }

    private List<String> nsenterCommand(List<String> command) {
        List<String> all = new ArrayList<>(List.of(
                "nsenter",
                "--target",
                Long.toString(initPid),
                "--net",
                "--mount",
                "--uts",
                "--pid",
                "env",
                "-C",
                directory.toString()));
        all.addAll(command);
        return all;
    }

    private ProcessBuilder newProcessBuilder(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        Map<String, String> environment = builder.environment();
        environment.clear();
        environment.put("PATH", System.getenv("PATH") + ":/usr/sbin:/sbin");
        environment.put("TEST_CGROUP", "/" + cgroup);
        environment.put("HOME", directory.toString());
        environment.put("KUBECONFIG", file(".davit/kubeconfig").toString());
        environment.put("CONTAINER_RUNTIME_ENDPOINT", "unix://" + file("containerd.sock"));
        return builder;
    }

    private Result runToCompletion(ProcessBuilder builder, String input) {
        try {
            Path output = Files.createTempFile(directory, "output", ".txt");
            Process process = builder.redirectOutput(output.toFile()).start();
            try (Writer to = process.outputWriter()) {
                to.write(input);
            }
            int code = process.onExit()
                    .orTimeout(TIMEOUT.toSeconds() + 10, TimeUnit.SECONDS)
                    .join()
                    .exitValue();
            Result result = new Result(code, read(output));
            Files.delete(output);
            return result;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Cgroups belong to no namespace, so they are removed one by one. */
    @Override
    public void close() throws IOException {
        unshareProcess.getOutputStream().close();
        unshareProcess.onExit().orTimeout(1, TimeUnit.MINUTES).join();
        Path all = Path.of("/sys/fs/cgroup");
        try (Stream<Path> hierarchies = Files.walk(all, 1)) {
            for (Path cgroupPath : hierarchies
                    .map(each -> each.resolve(cgroup))
                    .filter(Files::exists)
                    .toList()) {
                ProcessRunner.run(
                        "sh",
                        "-c",
                        "[ ! -d \"$0\" ] || find \"$0\" -depth -type d -exec rmdir {} +",
                        cgroupPath.toString());
            }
        }
    }
}
