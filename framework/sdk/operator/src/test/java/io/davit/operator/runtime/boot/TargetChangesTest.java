package io.davit.operator.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.runtime.TestServer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The files of the target directory add, change and remove targets while the operator runs. */
class TargetChangesTest extends TargetFixture {

    private Path targets;

    @BeforeEach
    void startWithDirectory() throws IOException {
        targets = Files.createDirectory(directory.resolve("targets"));
        start(
                Sites.class,
                "davit.operator.target-directory.path=" + targets,
                "davit.operator.target-directory.namespace-prefix=tenant-");
    }

    private void addTarget(String name) throws IOException {
        Files.copy(eu.kubeconfig(), targets.resolve(name + ".kubeconfig"));
    }

    private @Nullable Gauge availabilityOf(String target) {
        return bean(MeterRegistry.class)
                .find("davit.operator.target.available")
                .tag("target", target)
                .gauge();
    }

    @Test
    void addsATargetAndRemovesItWithoutDeletingAnything() throws IOException {
        create("a", "acme");
        awaitCondition("a", "UnknownTarget");

        addTarget("acme");
        awaitReady("a");
        String password = passwordOf(eu, "a");
        assertThat(availabilityOf("acme")).extracting(Gauge::value).isEqualTo(1.0);

        Files.delete(targets.resolve("acme.kubeconfig"));
        awaitCondition("a", "UnknownTarget");
        TestServer.await("the gauge is removed", () -> availabilityOf("acme") == null);
        site("a").delete();
        awaitCondition("a", "davit.io/abandon-target=");
        assertThat(passwordOf(eu, "a")).isEqualTo(password);

        addTarget("acme");
        awaitDeleted("a");
        assertThat(textOf(eu, "a")).isNull();
    }

    @Test
    void followsTheListOfNamespaces() throws IOException {
        createReady("a", "us");

        Files.writeString(targets.resolve("us.namespaces"), "tenant-other");
        awaitCondition("a", "NamespaceNotAllowed");
        patch("a", "{'spec': {'image': 'second'}}");
        create("b", "mars");
        assertThat(awaitCondition("b", "UnknownTarget")).endsWith("the targets are eu");
        assertThat(textOf(us, "a")).isEqualTo("first");

        Files.writeString(targets.resolve("us.namespaces"), "tenant-other tenant-default");
        awaitReady("a");
        assertThat(textOf(us, "a")).isEqualTo("second");
    }

    @Test
    void reportsABadFileOnlyForItsTarget() throws IOException {
        Files.writeString(targets.resolve("acme.namespaces"), "Default");
        addTarget("acme");
        Files.writeString(targets.resolve("broken.kubeconfig"), "clusters: [");
        create("a", "acme");
        create("b", "broken");

        awaitCondition("a", "TargetUnavailable", "lists 'Default'");
        awaitCondition("b", "TargetUnavailable", "broken.kubeconfig is not valid YAML");
        assertThat(availabilityOf("acme")).extracting(Gauge::value).isEqualTo(0.0);
        createReady("c", "us");

        Files.writeString(targets.resolve("acme.namespaces"), "tenant-default");
        awaitReady("a");
    }
}
