package io.davit.operator.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Resources;
import io.davit.operator.TargetCluster;
import io.davit.operator.runtime.Operators;
import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.reconcile.Site;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;

/** An application whose sites have their objects in the target that their note names: eu or us. */
abstract class TargetFixture {

    static final String OPERATOR = "sites.example.com";

    final TestServer home = new TestServer();

    @TempDir
    Path directory;

    TestTarget eu;
    TestTarget us;
    String namespace = "default";
    private @Nullable ConfigurableApplicationContext application;

    @Operator
    static class Sites {

        @TargetCluster
        String region(Site site) {
            return site.getSpec().note();
        }

        @Desired(in = "region")
        Secret login(Site site, Optional<Secret> login) {
            String password = login.map(it -> Resources.text(it, "password"))
                    .orElse(UUID.randomUUID().toString());
            return new SecretBuilder().addToStringData("password", password).build();
        }

        @Desired(in = "region")
        Optional<ConfigMap> page(Site site) {
            return site.getSpec().replicas() == 0
                    ? Optional.empty()
                    : Optional.of(pageOf(site.getSpec().image()));
        }
    }

    static ConfigMap pageOf(String text) {
        return new ConfigMapBuilder().addToData("text", text).build();
    }

    @BeforeEach
    void startServers() throws IOException {
        home.installCrds(Site.class);
        eu = new TestTarget(directory.resolve("eu"));
        us = new TestTarget(directory.resolve("us"));
    }

    @AfterEach
    void stopAll() throws IOException {
        stop();
        eu.close();
        us.close();
        home.close();
    }

    void start(Class<?> operator, String... properties) {
        start(List.of(operator), properties);
    }

    /** Starts an application, after it has stopped the last one. The properties override the usual ones. */
    void start(List<Class<?>> beans, String... properties) {
        stop();
        application = startOn(home, beans, properties);
    }

    ConfigurableApplicationContext startOn(TestServer server, List<Class<?>> beans, String... properties) {
        Stream<String> usual = Stream.of(
                "davit.operator.installation=production",
                "davit.operator.targets.eu.kubeconfig=" + eu.kubeconfig(),
                "davit.operator.targets.eu.namespace-prefix=tenant-",
                "davit.operator.targets.us.kubeconfig=" + us.kubeconfig(),
                "davit.operator.targets.us.namespace-prefix=tenant-",
                "davit.operator.targets.us.namespaces=tenant-default");
        return server.startApplication(
                Stream.concat(beans.stream(), Stream.<Class<?>>of(SimpleMeterRegistry.class))
                        .toList(),
                Stream.concat(usual, Stream.of(properties)).toArray(String[]::new));
    }

    void stop() {
        if (application != null) {
            application.close();
            application = null;
        }
    }

    <T> T bean(Class<T> type) {
        return Objects.requireNonNull(application).getBean(type);
    }

    void awaitIdle() {
        Operators operators = bean(Operators.class);
        TestServer.await(
                "the operator is idle",
                () -> operators.isIdle() && operators.clusters().getFirst().cachesMatchServer() && operators.isIdle());
    }

    Resource<Site> site(String name) {
        return home.client().resources(Site.class).inNamespace(namespace).withName(name);
    }

    void create(String name, String target) {
        Site site = new Site();
        site.getMetadata().setName(name);
        site.setSpec(new Site.Spec("first", 1, target));
        home.client().resource(site).inNamespace(namespace).create();
    }

    void createReady(String name, String target) {
        create(name, target);
        awaitReady(name);
    }

    void patch(String name, String json) {
        site(name).patch(PatchContext.of(PatchType.JSON_MERGE), json.replace('\'', '"'));
    }

    void annotate(String name, String annotation, String value) {
        patch(name, "{'metadata': {'annotations': {'%s': '%s'}}}".formatted(annotation, value));
    }

    /** Drops the annotations and the finalizers as {@code kubectl replace} does, and changes the spec. */
    void replace(String name, String spec) {
        patch(name, "{'metadata': {'annotations': null, 'finalizers': null}, 'spec': %s}".formatted(spec));
    }

    /** Removes a resource as the loss of the store would, and returns it. */
    Site lose(String name) {
        Site lost = site(name).require();
        patch(name, "{'metadata': {'finalizers': null}}");
        site(name).delete();
        return lost;
    }

    void restore(Site lost) {
        restore(home, lost);
    }

    static void restore(TestServer server, Site lost) {
        lost.getMetadata().setUid(null);
        lost.getMetadata().setResourceVersion(null);
        lost.getMetadata().setManagedFields(null);
        server.client().resource(lost).create();
    }

    void awaitReady(String name) {
        awaitCondition(name, "True");
    }

    /** Waits until the status, reason and message of Ready have all these parts, and returns them. */
    String awaitCondition(String name, String... parts) {
        Await.atMost(Duration.ofSeconds(40))
                .untilAsserted(() -> assertThat(readyCondition(name)).contains(parts));
        return readyCondition(name);
    }

    String readyCondition(String name) {
        Site site = site(name).require();
        return Stream.ofNullable(site.getStatus())
                .flatMap(status -> Stream.ofNullable(status.conditions()).flatMap(List::stream))
                .filter(each -> each.getType().equals("Ready")
                        && site.getMetadata().getGeneration().equals(each.getObservedGeneration()))
                .map(each -> String.join(" ", each.getStatus(), each.getReason(), each.getMessage()))
                .findFirst()
                .orElse("");
    }

    String confirmMove(String name, String explanation) {
        return followMessage(name, "davit.io/move-to", explanation);
    }

    /** Runs the command in the message of Ready, and returns the annotation's value. */
    String followMessage(String name, String annotation, String explanation) {
        Matcher command = Pattern.compile(annotation + "=([-\\w/,]+)")
                .matcher(awaitCondition(name, annotation + "=", explanation));
        assertThat(command.find()).isTrue();
        annotate(name, annotation, command.group(1));
        return command.group(1);
    }

    void awaitDeleted(String name) {
        TestServer.await(name + " is deleted", () -> site(name).get() == null);
    }

    static @Nullable String textOf(TestTarget target, String name) {
        return target.object(ConfigMap.class, name).get() instanceof ConfigMap page
                ? page.getData().get("text")
                : null;
    }

    static String passwordOf(TestTarget target, String name) {
        return Resources.text(target.object(Secret.class, name).require(), "password");
    }
}
