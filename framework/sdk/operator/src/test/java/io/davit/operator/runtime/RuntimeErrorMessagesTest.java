package io.davit.operator.runtime;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.runtime.api.ObservedMeta;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.ConfigurableApplicationContext;

/** The condition messages for mistakes in operator classes that appear only at run time. */
class RuntimeErrorMessagesTest {

    @Group("example.com")
    @Version("v1")
    public static class WebPage extends CustomResource<String, Void> implements Namespaced {}

    @Group("example.com")
    @Version("v1")
    public static class Copy extends CustomResource<String, Void> implements Namespaced {}

    @Group("example.com")
    @Version("v1")
    public static class CronJob extends CustomResource<String, Void> implements Namespaced {}

    @Operator
    static class WebPages {
        @Desired
        ConfigMap html(WebPage page) {
            return new ConfigMap();
        }

        @Desired
        @SuppressWarnings("NullAway") // the mistake under test
        Ingress door(WebPage page) {
            return null;
        }
    }

    @Operator
    static class Copies {
        @Desired
        Secret copy(Copy copy) {
            return new SecretBuilder()
                    .withNewMetadata()
                    .withNamespace("b")
                    .endMetadata()
                    .build();
        }
    }

    @Operator
    static class CronJobs {
        @Desired
        List<Job> runs(CronJob cron, List<Job> runs) {
            runs.forEach(run -> run.getMetadata().setLabels(Map.of()));
            return runs.isEmpty() ? List.of(job()) : runs;
        }

        private static Job job() {
            return new JobBuilder()
                    .withNewSpec()
                    .withNewTemplate()
                    .withNewSpec()
                    .withRestartPolicy("Never")
                    .addNewContainer()
                    .withName("run")
                    .withImage("run")
                    .endContainer()
                    .endSpec()
                    .endTemplate()
                    .endSpec()
                    .build();
        }
    }

    private static TestServer server;
    private static ConfigurableApplicationContext application;

    @BeforeAll
    static void start() {
        server = new TestServer();
        server.installCrds(WebPage.class, Copy.class, CronJob.class);
        server.client()
                .resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName("a")
                        .endMetadata()
                        .build())
                .create();
        server.client()
                .resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace("a")
                        .withName("hello")
                        .endMetadata()
                        .build())
                .create();
        application = server.startApplication(List.of(WebPages.class, Copies.class, CronJobs.class));
    }

    @AfterAll
    static void stop() {
        application.close();
        server.close();
    }

    static Stream<Arguments> errors() {
        return Stream.of(
                Arguments.of(
                        new WebPage(),
                        "hello",
                        "WebPages.door returned null; return a value, or an Optional if there may be none"),
                Arguments.of(
                        new WebPage(),
                        "hello",
                        "ConfigMap a/hello already exists and does not belong to WebPage hello; choose another name, or have it adopted: kubectl label configmaps hello -n a --overwrite"),
                Arguments.of(
                        new Copy(),
                        "x",
                        "Copies.copy: Secret b/x is in another namespace; set anyNamespace = true if that is intended"),
                Arguments.of(
                        new CronJob(),
                        "r",
                        "CronJobs.runs changed Job a/r, which is a shared cached object; modify a copy: job.edit()"));
    }

    @ParameterizedTest
    @MethodSource("errors")
    void reportsErrorWithSuggestedFix(CustomResource<?, ?> resource, String name, String message)
            throws InterruptedException {
        resource.getMetadata().setNamespace("a");
        resource.getMetadata().setName(name);
        server.client().resource(resource).serverSideApply();

        TestServer.await(
                "the condition says: " + message,
                () -> readyConditionMessage(server.client().resource(resource).get())
                        .contains(message));
    }

    private static String readyConditionMessage(CustomResource<?, ?> resource) {
        return ((ObservedMeta) resource.getMetadata())
                .conditions().stream()
                        .filter(each -> each.getType().equals("Ready"))
                        .map(Condition::getMessage)
                        .findFirst()
                        .orElse("");
    }
}
