package io.davit.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each package runs as its user would run it. */
@Tag("e2e")
class DistributionIT {

    private static final Path DIST_DIRECTORY = Path.of("target/dist").toAbsolutePath();
    private static final String VERSION = System.getProperty("davit.version");
    private static final String JAVA_COMMAND = System.getProperty("java.home") + "/bin/java -XX:TieredStopAtLevel=1";
    private static final String READY_MARKER = "export KUBECONFIG=";

    /** The JVM refuses to start where its cache does not fit. */
    private static final String REQUIRE_AOT_CACHE_FLAG = "-XX:AOTMode=on";

    @TempDir
    Path temp;

    private static String quotedDistFile(String name) {
        return "'" + DIST_DIRECTORY.resolve(name.formatted(VERSION)) + "'";
    }

    @Test
    void runsExecutableJarWithOnlyJava() throws Exception {
        String davit = JAVA_COMMAND + " -jar " + quotedDistFile("davit-%s.jar");
        try (ShellCommand up = new ShellCommand(temp, davit + " up --port 0")) {
            assertThat(up.awaitOutput(READY_MARKER)).doesNotContain("WARNING");
            assertThat(ShellCommand.run(temp, davit + " history namespace default"))
                    .contains("created");
        }
        ShellCommand.run(temp, davit + " new web-pages");
        assertHasLibraries(temp.resolve("web-pages"));
    }

    @Test
    void runsExecutableJarWithNoexecTemporaryDirectory() throws Exception {
        String mounted = "unshare --mount sh -c 'mkdir tmp && mount -t tmpfs -o noexec tmpfs tmp && exec \"$@\"' sh";
        try (ShellCommand up = new ShellCommand(
                temp,
                "%s env XDG_CACHE_HOME=\"$PWD\" %s -Djava.io.tmpdir=tmp -jar %s up --port 0"
                        .formatted(mounted, JAVA_COMMAND, quotedDistFile("davit-%s.jar")))) {
            up.awaitOutput(READY_MARKER);
            assertThat(temp.resolve("davit/native")).isDirectory();
        }
    }

    private static void assertHasLibraries(Path project) {
        assertThat(project.resolve("pom.xml")).content().contains(".davit/repository");
        for (String library : List.of("davit-maven-plugin", "davit-apiserver")) {
            assertThat(project.resolve(".davit/repository/io/davit/" + library + "/" + VERSION))
                    .isDirectoryContaining("glob:**.jar");
        }
    }

    @Test
    void bundlesJavaAndMatchingAotCacheInDebianPackage() throws Exception {
        ShellCommand.run(temp, "dpkg-deb --extract '" + DIST_DIRECTORY + "'/davit_*.deb root");
        String davit = "env DAVIT_HOME=root/usr/lib/davit DAVIT_JAVA_OPTIONS=" + REQUIRE_AOT_CACHE_FLAG
                + " root/usr/bin/davit";
        ShellCommand.run(temp, davit + " new web-pages");
        assertHasLibraries(temp.resolve("web-pages"));

        try (ShellCommand up = new ShellCommand(temp, davit + " up --port 0")) {
            up.awaitOutput(READY_MARKER);
            assertThat(ShellCommand.run(temp, davit + " history namespace default"))
                    .contains("created");
        }
        assertThat(temp.resolve("root/lib/systemd/system/davit.service"))
                .content()
                .contains("User=davit");
    }

    /** The JVM would run such code on any CPU, and crash on one with fewer features. */
    @Test
    void excludesMachineCodeFromAotCache() throws Exception {
        ShellCommand.run(temp, "dpkg-deb --extract '" + DIST_DIRECTORY + "'/davit_*.deb root");

        String log = ShellCommand.run(
                temp,
                "env -C root/usr/lib/davit runtime/bin/java @jvm.options -XX:AOTCache=davit.aot "
                        + REQUIRE_AOT_CACHE_FLAG + " -Xlog:aot+codecache+init=debug -cp davit.jar -version");

        assertThat(log).contains("AOT Code Cache is empty");
    }

    @Test
    void runsImagesOnContainerd() throws Exception {
        assertThat(System.getProperty("user.name")).as("containerd needs root").isEqualTo("root");
        Files.writeString(temp.resolve("config.toml"), """
                version = 2
                root = "%1$s/root"
                state = "%1$s/state"
                disabled_plugins = ["io.containerd.grpc.v1.cri"]
                grpc.address = "%1$s/socket"
                """.formatted(temp));
        String ctr = "ctr --address socket --namespace davit-"
                + ProcessHandle.current().pid();
        String run = ctr + " run --rm --read-only --net-host --mount type=tmpfs,src=tmpfs,dst=/tmp,options=mode=1777";
        Path data = Files.createDirectory(temp.resolve("data"));
        Files.setAttribute(data, "unix:uid", 1000);
        run += " --mount type=bind,src=" + data + ",dst=/data,options=rbind:rw";
        try (ShellCommand containerd = new ShellCommand(temp, "containerd --config config.toml")) {
            containerd.awaitOutput("successfully booted");
            ShellCommand.run(temp, ctr + " images import " + quotedDistFile("davit-%s.tar"));
            ShellCommand.run(temp, ctr + " images import " + quotedDistFile("davit-hpa-%s.tar"));
            try (ShellCommand server = new ShellCommand(
                    temp,
                    run + " --env DAVIT_JAVA_OPTIONS=" + REQUIRE_AOT_CACHE_FLAG + " docker.io/library/davit:" + VERSION
                            + " server davit up --port 0 --data /data")) {
                server.awaitOutput(READY_MARKER);
                assertThat(Files.getAttribute(data.resolve("kubeconfig"), "unix:uid"))
                        .isEqualTo(1000);
                try (ShellCommand operator = new ShellCommand(
                        temp,
                        run + " --env KUBECONFIG=/data/kubeconfig --env SERVER_PORT=0 --env SERVER_ADDRESS=127.0.0.1"
                                + " --env JAVA_TOOL_OPTIONS=" + REQUIRE_AOT_CACHE_FLAG + " docker.io/library/davit-hpa:"
                                + VERSION
                                + " operator")) {
                    operator.awaitOutput("Started HpaApplication");
                }
            }
        }
    }

    @Test
    void checksumsAndSbomCoverTheDistribution() throws IOException, InterruptedException {
        ShellCommand.run(temp, "env -C '" + DIST_DIRECTORY + "' sha256sum --check SHA256SUMS");

        assertThat(DIST_DIRECTORY.resolve("davit-%s.cdx.json".formatted(VERSION)))
                .content()
                .contains("pkg:maven/org.rocksdb/rocksdbjni")
                .doesNotContain("junit-jupiter");
    }
}
