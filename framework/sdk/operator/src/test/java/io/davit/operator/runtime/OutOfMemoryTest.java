package io.davit.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;

/** An application with default properties and without JVM flags, in a process of its own. */
@Tag("e2e")
class OutOfMemoryTest {

    @EnableAutoConfiguration
    static class HeapFillingController implements Controller {

        private final List<byte[]> allocations = new ArrayList<>();

        public static void main(String[] arguments) throws InterruptedException {
            new SpringApplicationBuilder(HeapFillingController.class)
                    .web(WebApplicationType.NONE)
                    .run(arguments);
            Thread.currentThread().join();
        }

        @Bean
        static Config config() {
            return new ConfigBuilder(Config.empty())
                    .withMasterUrl(System.getProperty("server"))
                    .withOauthToken(System.getProperty("token"))
                    .withTrustCerts(true)
                    .build();
        }

        @Override
        public String name() {
            return "hoarder";
        }

        /** Fills the heap in the thread of the watch. */
        @Override
        public Reconciler start(Cluster cluster) {
            cluster.watch(ConfigMap.class, any -> {
                while (allocations.size() < 10_000) {
                    allocations.add(new byte[100_000]);
                }
                return Key.of(any);
            });
            return key -> Result.done();
        }
    }

    @Test
    void exitsProcessOnOutOfMemoryError(@TempDir Path folder) throws Exception {
        try (TestServer server = new TestServer()) {
            server.client()
                    .resource(new ConfigMapBuilder()
                            .withNewMetadata()
                            .withName("any")
                            .endMetadata()
                            .build())
                    .create();
            Path log = folder.resolve("log");
            Process process = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-Xmx96m",
                            "-XX:TieredStopAtLevel=1",
                            "-Dserver=" + server.config().getMasterUrl(),
                            "-Dtoken=" + server.config().getOauthToken(),
                            "-cp",
                            System.getProperty("java.class.path"),
                            HeapFillingController.class.getName())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            try {
                assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
                assertThat(log).content().contains("Terminating due to java.lang.OutOfMemoryError");
                assertThat(process.exitValue()).isEqualTo(3);
            } finally {
                process.destroyForcibly();
            }
        }
    }
}
