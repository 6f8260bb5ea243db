package io.davit.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.image.Architecture;
import io.davit.port.FreePort;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Pushes images to a registry with a password, pulls them with skopeo, and runs both architectures under an arbitrary UID. */
@Tag("e2e")
class MultiPlatformImagesIT {

    private static final Path MODULE_DIRECTORY = Path.of("").toAbsolutePath();
    private static final String VERSION = System.getProperty("davit.version");
    private static final boolean AOT_ENABLED = !"false".equals(System.getProperty("davit.aot"));
    private static final String JAVA_HOME = System.getProperty("java.home");
    private static final String JAVA_COMMAND =
            "'%s/bin/java' -cp '%s'".formatted(JAVA_HOME, System.getProperty("java.class.path"));
    private static final String BASE_IMAGE = "'tar://" + MODULE_DIRECTORY + "/target/debian-{arch}.tar'";
    private static final String SKOPEO_OPTIONS = " --authfile config.json --tls-verify=false ";

    @TempDir
    static Path temp;

    private static String registryAddress;
    private static ShellCommand registry;

    @BeforeAll
    static void startRegistry() throws Exception {
        registryAddress = "127.0.0.1:" + FreePort.next();
        run("openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=registry -keyout tls.key -out tls.crt");
        Files.writeString(
                temp.resolve("htpasswd"), "author:$2b$04$ik2k6.0mdR7JDvx9fEzIce11Xf.Jw9zy1fPaCT1L6U9O26TlBjZLy");
        Files.writeString(temp.resolve("registry.yaml"), """
                version: 0.1
                storage: {filesystem: {rootdirectory: %s/registry}}
                auth: {htpasswd: {realm: test, path: htpasswd}}
                http: {addr: "%s", tls: {certificate: tls.crt, key: tls.key}}
                """.formatted(temp, registryAddress));
        registry = new ShellCommand(temp, "docker-registry serve registry.yaml");
        registry.awaitOutput("listening on");
        run("skopeo login --username author --password secret" + SKOPEO_OPTIONS + registryAddress);
        for (Architecture architecture : Architecture.values()) {
            run("env JAVA_HOME='%s' '%s/src/test/sh/debian-image' %s '%2$s/target/debian-%3$s.tar'"
                    .formatted(JAVA_HOME, MODULE_DIRECTORY, architecture));
        }
        run("cp -r '" + MODULE_DIRECTORY + "/target/licenses' .");
        buildAndPushImage(ImageBuildConfig.DATA_MOVER_IMAGE);
    }

    @AfterAll
    static void stopRegistry() {
        registry.close();
    }

    @ParameterizedTest
    @EnumSource
    void backsUpFilesWithDataMoverImage(Architecture architecture) throws Exception {
        Path root = pullAndUnpack(ImageBuildConfig.DATA_MOVER_IMAGE, architecture);

        assertThat(run(runImageCommand(root) + " -ec 'export RESTIC_PASSWORD=secret RESTIC_REPOSITORY=/tmp/repository;"
                        + " tar --version; restic version; restic init; restic --no-cache backup /usr/lib/davit'"))
                .contains("GNU tar", "linux/" + architecture, "processed 2 files");
    }

    @Test
    void runsControlPlaneImageOnAmd64AndArm64() throws Exception {
        buildAndPushImage("davit");

        for (Architecture architecture : Architecture.values()) {
            Path davit = pullAndUnpack("davit", architecture);
            Path home = BundledApplication.installDirectoryIn(davit);
            assertThat(home.toFile().list()).contains("LICENSE", "NOTICE", "THIRD-PARTY-LICENSES.txt");
            assertThat(Files.exists(home.resolve("davit.aot"))).isEqualTo(hasAotCache(architecture));
            // The container shares this machine's network.
            run("sed -i 's/\"0.0.0.0\"/\"127.0.0.1\"/' " + davit.resolveSibling("config.json"));
            try (ShellCommand server = new ShellCommand(
                    temp,
                    jvmOptions(architecture) + runImageCommand(davit)
                            + " --port 0 --nodes 0 --backup-dir none --controllers namespace-controller")) {
                server.awaitOutput("export KUBECONFIG=");
                String kubeconfig = "env KUBECONFIG=" + davit.resolve("var/lib/davit/.davit/kubeconfig");
                // Under QEMU, the first TLS handshakes can exceed kubectl's timeout.
                Await.atMost(Duration.ofMinutes(5))
                        .untilAsserted(() -> assertThat(run(kubeconfig + " kubectl create namespace stored"))
                                .contains("created"));
            }
        }
    }

    /** The base is the data mover's index in the registry, which has Java in this test. */
    @Test
    void buildsOperatorImageWithAotCacheForBaseJvm() throws Exception {
        Path project = temp.resolve("my project");
        Files.writeString(
                Files.createDirectories(project.resolve("src/main/image")).resolve("jvm.options"),
                "# CRLF\r\n-XX:+UseCompactObjectHeaders\r\n");
        Files.writeString(project.resolve("LICENSE"), "The author's license");

        String output = run(
                "env DOCKER_CONFIG=. XDG_CACHE_HOME=cache " + JAVA_COMMAND + " io.davit.image.OperatorImage push=true"
                        + " 'project=my project' 'output=my project/target' image=%s/operator version=%s"
                                .formatted(registryAddress, VERSION)
                        + " 'jar=%s/../hpa/target/davit-hpa-%s-application.jar'".formatted(MODULE_DIRECTORY, VERSION)
                        + " baseImage=" + imageReference(ImageBuildConfig.DATA_MOVER_IMAGE));

        assertThat(output)
                .containsOnlyOnce("No AOT cache")
                .contains("Pushed " + imageReference("operator") + "@sha256:");
        assertThat(run("skopeo inspect --raw" + SKOPEO_OPTIONS + "docker://" + imageReference("operator")))
                .contains("amd64", "arm64");
        Path root = pullAndUnpack("operator", Architecture.ofHost());
        assertThat(root.resolve("operator/LICENSE")).hasContent("The author's license");
        assertThat(run(
                        "env JAVA_TOOL_OPTIONS='-XX:AOTMode=on -Xlog:aot+codecache+init=debug -Dspring.context.exit=onRefresh' "
                                + runImageCommand(root)))
                .contains("AOT Code Cache is empty", "Starting HpaApplication");
    }

    @Test
    void suggestsDockerLoginWhenRegistryRejectsPassword() throws Exception {
        try (ShellCommand build =
                new ShellCommand(temp, buildCommand(ImageBuildConfig.DATA_MOVER_IMAGE, "incorrect"))) {
            assertThat(build.awaitOutput("run docker login")).doesNotContain("incorrect");
        }
        assertThat(temp.resolve("image-digests.txt")).doesNotExist();
    }

    private static void buildAndPushImage(String image) throws Exception {
        run(buildCommand(image, "secret"));
        String digest =
                run("skopeo inspect --format '{{.Digest}}'" + SKOPEO_OPTIONS + "docker://" + imageReference(image));
        assertThat(temp.resolve("image-digests.txt")).hasContent(imageReference(image) + "@" + digest);
    }

    /** Returns the build command, with no programs on its PATH. */
    private static String buildCommand(String images, String password) {
        return "env PATH=/nonexistent DAVIT_REGISTRY_USERNAME=author DAVIT_REGISTRY_PASSWORD=" + password + " "
                + JAVA_COMMAND
                + " -Ddavit.checkout='%s/../..' -Ddavit.target=%s -Ddavit.version=%s"
                        .formatted(MODULE_DIRECTORY, temp, VERSION)
                + " -Ddavit.timestamp=2026-01-01T00:00:00Z -Ddavit.images=%s -Ddavit.registry=%s"
                        .formatted(images, registryAddress)
                + " -Ddavit.baseImage=%s -Ddavit.dataMoverBaseImage=%<s -Ddavit.resticImage=%<s ".formatted(BASE_IMAGE)
                + "-Ddavit.aot=" + AOT_ENABLED + " " + Images.class.getName();
    }

    /** Returns the image's root filesystem. */
    private static Path pullAndUnpack(String image, Architecture architecture) throws Exception {
        String name = image + "-" + architecture;
        run("skopeo --override-arch %s copy --authfile config.json --src-tls-verify=false docker://%s oci:pulled:%s"
                .formatted(architecture, imageReference(image), name));
        run("umoci unpack --image pulled:" + name + " " + name);
        return temp.resolve(name).resolve("rootfs");
    }

    private static boolean hasAotCache(Architecture architecture) {
        return AOT_ENABLED && architecture == Architecture.ofHost();
    }

    /** With {@code AOTMode=on}, the JVM exits if its cache is invalid. */
    private static String jvmOptions(Architecture architecture) {
        return "env JAVA_TOOL_OPTIONS='-XX:TieredStopAtLevel=1 %s' "
                .formatted(hasAotCache(architecture) ? "-XX:AOTMode=on" : "");
    }

    private static String runImageCommand(Path root) {
        return "'" + MODULE_DIRECTORY + "/src/test/sh/run-image' " + root.getParent();
    }

    private static String imageReference(String image) {
        return registryAddress + "/" + image + ":" + VERSION;
    }

    private static String run(String line) throws Exception {
        return ShellCommand.run(temp, line);
    }
}
