package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.e2e.Checkout;
import io.davit.e2e.RunningCommand;
import io.davit.e2e.Terminal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code davit image load} with both major versions of containerd, each with its own {@code ctr}. */
@Tag("e2e")
class ImageLoadIT {

    private static final String NAME = "registry.example.com/platform/shop/web-pages:0.1.0-SNAPSHOT";

    @ParameterizedTest
    @ValueSource(strings = {"containerd", "containerd-2"})
    void loadsNamedAndUnnamedImages(String program, @TempDir Path temp) throws Exception {
        Terminal terminal = Checkout.newTerminal();
        Path binary = Path.of(terminal.run("command -v " + program).strip()).toRealPath();
        terminal.run("export PATH=" + binary.getParent() + ":" + terminal.getEnv("PATH"));
        terminal.run("cd " + temp);
        Files.writeString(temp.resolve("config.toml"), """
                version = 2
                root = "%1$s/root"
                state = "%1$s/state"
                disabled_plugins = ["io.containerd.nri.v1.nri", "io.containerd.internal.v1.opt"]
                grpc.address = "%1$s/socket"
                plugins."io.containerd.grpc.v1.cri".cni.conf_dir = "%1$s/cni"
                """.formatted(temp));
        terminal.run("umoci init --layout oci && umoci new --image oci:1 && umoci insert --image oci:1 config.toml /a");
        terminal.run("skopeo copy oci:oci:1 docker-archive:docker.tar:" + NAME);
        String load = "%s image load --container-runtime-endpoint %s "
                .formatted(Checkout.DAVIT_COMMAND, quote(temp.resolve("socket")));

        try (RunningCommand _ = terminal.start("exec containerd --config config.toml")) {
            Await.atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(terminal.run("! " + load + "config.toml"))
                            .contains("was not loaded"));

            assertThat(terminal.run(load + "docker.tar").lines()).containsExactly("Loaded image: " + NAME);
            assertThat(terminal.run(load + "docker.tar --name again:1").lines())
                    .containsExactly("Loaded image: " + NAME, "Loaded image: docker.io/library/again:1");
            assertThat(terminal.run("! " + load + "oci")).contains("give it one with --name");
            assertThat(terminal.run(load + "oci --name shop/web:1").lines())
                    .containsExactly("Loaded image: docker.io/shop/web:1");
            assertThat(terminal.run("ctr --address \"$PWD/socket\" --namespace k8s.io images list --quiet")
                            .lines())
                    .filteredOn(name -> !name.startsWith("sha256:"))
                    .containsExactlyInAnyOrder(NAME, "docker.io/library/again:1", "docker.io/shop/web:1");
        }
    }
}
