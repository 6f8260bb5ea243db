package io.davit.test.controllers.generated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.runtime.boot.OperatorAutoConfiguration;
import io.davit.test.Lifecycles;
import io.davit.test.OperatorTest;
import io.davit.test.lifecycle.Explorer;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Explores an operator that has a bug, as its author would. */
@Tag("slow")
@OperatorTest
class LifecyclesTest {

    private static final String SEEDS = "davit.lifecycles.seeds";

    private static final String SHRINK_TIME = "davit.lifecycles.shrink-time";

    static class Vault {
        volatile boolean sealed;
        volatile boolean remote;

        boolean isSealed() {
            return remote
                    ? CompletableFuture.supplyAsync(
                                    () -> sealed, CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS))
                            .join()
                    : sealed;
        }
    }

    @Operator
    static class Logins {

        @Autowired
        Vault vault;

        /** Mistakes an unknown password for none. */
        @Desired
        Optional<Secret> login(Sample sample) {
            return vault.isSealed()
                    ? Optional.empty()
                    : Optional.of(new SecretBuilder()
                            .addToStringData("version", sample.getSpec().version())
                            .build());
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration(OperatorAutoConfiguration.class)
    @Import(Logins.class)
    static class Application {

        @Bean
        Vault vault() {
            return new Vault();
        }
    }

    @AfterEach
    void reset(@Autowired Vault vault) {
        vault.remote = false;
        System.clearProperty(Explorer.JOURNALS_PROPERTY);
        System.clearProperty(SEEDS);
        System.clearProperty(SHRINK_TIME);
    }

    @Test
    @Tag("e2e")
    void shrinksAFailureAndReproducesItFromItsSeed(Lifecycles lifecycles, @Autowired Vault vault) {
        lifecycles
                .specs(sample("a", "1"), sample("a", "2"))
                .disturbance("the vault is sealed", () -> vault.sealed = true, () -> vault.sealed = false);
        System.setProperty(SHRINK_TIME, "10m");

        String report = failureOf(lifecycles);

        assertThat(report).contains("Secret a was deleted, although the spec asks for it");
        assertThat(vault.sealed)
                .as("whether the disturbance has outlasted the failure")
                .isFalse();
        // Besides the creation and the two ends of the outage, one edit causes a reconcile. If it returns to the first
        // spec, the edit before it is needed too.
        assertThat(report.lines().dropWhile(line -> !line.equals("Events:")).filter(line -> line.startsWith("  ")))
                .contains("  the vault is sealed")
                .hasSizeLessThanOrEqualTo(5);
        System.setProperty(SEEDS, report.substring(report.lastIndexOf('=') + 1));
        System.setProperty(SHRINK_TIME, "0s");
        assertThat(failureOf(lifecycles))
                .startsWith(report.substring(0, report.indexOf("Events:")))
                .hasSizeGreaterThan(report.length());
    }

    @Test
    void repeatsEveryWriteOfASeed(Lifecycles lifecycles, @TempDir Path directory) throws IOException {
        lifecycles.specs(sample("a", "1"), sample("a", "2"));

        assertThat(journalOf(lifecycles, directory))
                .contains("created Secret a")
                .isEqualTo(journalOf(lifecycles, directory));
    }

    @Test
    void waitsForABeanThatBlocksOnItsOwnThreads(Lifecycles lifecycles, @Autowired Vault vault, @TempDir Path directory)
            throws IOException {
        vault.remote = true;

        assertThat(journalOf(lifecycles.specs(sample("a", "1")), directory)).contains("created Secret a", "Converged");
    }

    @Test
    void reportsAViolatedInvariant(Lifecycles lifecycles) {
        System.setProperty(SHRINK_TIME, "0s");
        lifecycles
                .specs(sample("a", "1"))
                .invariant(
                        "there is no Secret", state -> state.list(Secret.class).isEmpty());

        assertThat(failureOf(lifecycles))
                .contains("the invariant \"there is no Secret\" does not hold", "-D" + SEEDS + "=1");
    }

    @Test
    void rejectsSpecsOfSeveralResources(Lifecycles lifecycles) {
        lifecycles.specs(sample("a", "1"), sample("b", "1"));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> lifecycles.exploreFor(Duration.ZERO))
                .withMessageEndingWith("but has [Sample a, Sample b]");
    }

    private static String journalOf(Lifecycles lifecycles, Path directory) throws IOException {
        System.setProperty(Explorer.JOURNALS_PROPERTY, directory.toString());
        lifecycles.exploreFor(Duration.ZERO);
        return Files.readString(directory.resolve("1.txt"));
    }

    private static String failureOf(Lifecycles lifecycles) {
        return String.valueOf(
                catchThrowableOfType(AssertionError.class, () -> lifecycles.exploreFor(Duration.ofMinutes(5)))
                        .getMessage());
    }

    private static String sample(String name, String version) {
        return "{apiVersion: generated.example.com/v1, kind: Sample, metadata: {name: %s}, spec: {replicas: 1, version: '%s'}}"
                .formatted(name, version);
    }
}
