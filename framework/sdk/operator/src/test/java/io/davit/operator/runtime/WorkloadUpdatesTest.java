package io.davit.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Resources;
import io.davit.operator.RestartOnChange;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which changes replace the pods of a workload. */
class WorkloadUpdatesTest {

    /** Stands for a {@code Set.of} in one JVM. */
    private static volatile List<String> names = List.of();

    private static TestServer server;
    private static Items items;

    @Operator(name = "servers", selector = "for=servers")
    static class Servers {
        @Desired
        List<ConfigMap> files(Item item) {
            return names.stream()
                    .map(name -> new ConfigMapBuilder()
                            .withMetadata(Items.metadataBuilder(name).build())
                            .addToData(name, "on")
                            .build())
                    .toList();
        }

        @Desired(awaited = false)
        Deployment server(Item item, @RestartOnChange List<ConfigMap> files) {
            PodTemplateSpec pods = Items.podTemplate(item);
            pods.getSpec()
                    .getContainers()
                    .getFirst()
                    .setEnv(names.stream()
                            .map(name -> new EnvVar(name, "on", null))
                            .toList());
            return new DeploymentBuilder()
                    .withNewSpec()
                    .withNewSelector()
                    .withMatchLabels(Resources.labels(item))
                    .endSelector()
                    .withTemplate(pods)
                    .endSpec()
                    .build();
        }
    }

    /** The value is the Job's image. Two values also give it another name, or remove it. */
    @Operator(name = "migrations", selector = "for=migrations")
    static class Migrations {
        @Desired(once = true)
        Optional<Job> migration(Item item) {
            Job job = migrationTo(item);
            if (item.value().startsWith("renamed")) {
                job.setMetadata(
                        Items.metadataBuilder(Resources.name(item) + "-renamed").build());
            }
            return Optional.of(job).filter(any -> !item.value().equals("none"));
        }
    }

    private static Job migrationTo(Item item) {
        PodTemplateSpec pods = Items.podTemplate(item);
        pods.getSpec().setRestartPolicy("Never");
        pods.getSpec().getContainers().getFirst().setImage(item.value());
        return new JobBuilder().withNewSpec().withTemplate(pods).endSpec().build();
    }

    @BeforeAll
    static void start() {
        server = new TestServer();
        server.installCrds(Item.class);
        items = new Items(server);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void aRestartWithAnotherOrderOfASetChangesNoWorkload() {
        Deployment first = reconcileWith("b", "a", "c");

        assertThat(reconcileWith("c", "b", "a")).isEqualTo(first);
        assertThat(reconcileWith("a", "b", "c")).isEqualTo(first);
        assertThat(reconcileWith("a", "b").getMetadata().getGeneration()).isEqualTo(2);
    }

    private static Deployment reconcileWith(String... order) {
        names = List.of(order);
        try (var application = server.startApplication(List.of(Servers.class))) {
            items.applyAndAwaitReconciled("servers", "server", names.toString());
        }
        return items.get(Deployment.class, "server");
    }

    @ParameterizedTest
    @ValueSource(strings = {"newer", "renamed", "none"})
    void anEditWaitsForARunningJob(String edit) {
        try (var application = server.startApplication(List.of(Migrations.class))) {
            Job running = startJob(edit);

            assertThat(items.awaitReadyReason(items.apply("migrations", edit, edit), "JobRunning"))
                    .contains("kubectl delete job " + edit);
            assertThat(items.get(Job.class, edit).isMarkedForDeletion()).isFalse();
            assertThat(items.find(Job.class, edit + "-renamed")).isEmpty();

            items.patchStatus(running, """
                    {'active':0,'succeeded':1,'completionTime':'2026-01-01T00:01:00Z','conditions':[
                      {'type':'SuccessCriteriaMet','status':'True'},{'type':'Complete','status':'True'}]}""");

            TestServer.await(
                    "it is deleted",
                    () -> items.find(Job.class, edit)
                            .filter(job -> !job.isMarkedForDeletion())
                            .isEmpty());
        }
    }

    @Test
    void deletingARunningJobLetsTheEditTakeEffect() {
        try (var application = server.startApplication(List.of(Migrations.class))) {
            Job running = startJob("hung");
            items.awaitReadyReason(items.apply("migrations", "hung", "db:2"), "JobRunning");

            server.client().resource(running).delete();

            server.awaitObject(
                    Job.class,
                    "hung",
                    job -> job != null
                            && job.getSpec()
                                    .getTemplate()
                                    .getSpec()
                                    .getContainers()
                                    .getFirst()
                                    .getImage()
                                    .equals("db:2"));
        }
    }

    private static Job startJob(String name) {
        items.awaitReadyReason(items.apply("migrations", name, "db:1"), "Progressing");
        Job job = items.get(Job.class, name);
        items.patchStatus(job, "{'startTime':'2026-01-01T00:00:00Z','active':1}");
        return job;
    }
}
