package io.davit.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Resources;
import io.davit.operator.RestartOnChange;
import io.davit.operator.TargetCluster;
import io.davit.operator.Template;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;

/** After an upgrade, resources keep the objects that release ba523a39 has placed in a target. */
@Tag("slow")
class ReleasedPlacementsTest {

    private static TestServer home;
    private static TestServer target;
    private static TestServer releasedTarget;
    private static Items items;
    private static ConfigurableApplicationContext application;

    /** Its objects are in {@code releases}, so its names and signatures must not change. */
    @Operator(name = "regions", selector = "for=regions")
    static class Regions {

        @TargetCluster
        String region(Item item) {
            return "eu";
        }

        @Desired(in = "region")
        Secret login(Item item, Optional<Secret> login) {
            String password = login.map(it -> Resources.text(it, "password"))
                    .orElse(UUID.randomUUID().toString());
            return new SecretBuilder().addToStringData("password", password).build();
        }

        @Desired(in = "region", keep = true)
        ConfigMap page(Item item) {
            return new ConfigMapBuilder().addToData("text", item.value()).build();
        }

        @Desired(in = "region", awaited = false)
        Deployment server(Item item, @RestartOnChange Secret login) {
            return Template.of("spec: {selector: {matchLabels: '${labels}'}, template: '${pod}'}")
                    .with("labels", Resources.labels(item))
                    .with("pod", Items.podTemplate(item))
                    .as(Deployment.class);
        }
    }

    /** Returns the namespace that has the objects of all resources. */
    @Operator(name = "spaces", selector = "for=spaces")
    static class Spaces {

        @TargetCluster
        String region(Item item) {
            return "eu";
        }

        @Desired(in = "region")
        Namespace namespace(Item item) {
            return Template.of("metadata: {name: eu-default}").as(Namespace.class);
        }
    }

    @BeforeAll
    static void upgrade(@TempDir Path directory) throws IOException {
        home = ReleasedStores.serve("ba523a39/placements");
        target = ReleasedStores.serve("ba523a39/target");
        releasedTarget = ReleasedStores.serve("ba523a39/target");
        home.installCrds(Item.class);
        items = new Items(home);
        application = start(home, target, directory);
    }

    static ConfigurableApplicationContext start(TestServer home, TestServer target, Path directory) throws IOException {
        Path kubeconfig = Files.writeString(directory.resolve("eu"), """
                clusters: [{name: it, cluster: {server: '%s', insecure-skip-tls-verify: true}}]
                users: [{name: it, user: {token: %s}}]
                contexts: [{name: it, context: {cluster: it, user: it}}]
                current-context: it
                """.formatted(
                        target.config().getMasterUrl(), target.config().getOauthToken()));
        return home.startApplication(
                List.of(Regions.class, Spaces.class),
                "davit.operator.installation=production",
                "davit.operator.targets.eu.kubeconfig=" + kubeconfig,
                "davit.operator.targets.eu.namespace-prefix=eu-");
    }

    @AfterAll
    static void stop() {
        application.close();
        List.of(home, target, releasedTarget).forEach(TestServer::close);
    }

    @ParameterizedTest
    @ValueSource(strings = {"created", "restored"})
    void updatesItsObjectsAndRestartsNoPod(String name) {
        items.applyAndAwaitReconciled("regions", name, "edited");

        assertThat(object(target, ConfigMap.class, name).require().getData()).containsEntry("text", "edited");
        assertThat(kept(Secret.class, name).getData())
                .isEqualTo(object(releasedTarget, Secret.class, name).require().getData());
        assertThat(kept(Deployment.class, name).getSpec())
                .isEqualTo(
                        object(releasedTarget, Deployment.class, name).require().getSpec());
    }

    @Test
    void deletesItsObjectsExceptTheKeptOnes() {
        kept(Secret.class, "deleted");
        kept(Deployment.class, "deleted");

        home.client().resource(items.get(Item.class, "deleted")).delete();

        TestServer.await("the deletion", () -> items.find(Item.class, "deleted").isEmpty());
        assertThat(object(target, Secret.class, "deleted").get()).isNull();
        assertThat(object(target, Deployment.class, "deleted").get()).isNull();
        kept(ConfigMap.class, "deleted");
    }

    @Test
    void keepsTheNamespaceThatAResourceHasCreated() {
        items.applyAndAwaitReconciled("spaces", "namespace", "edited");

        kept(Namespace.class, "eu-default");
    }

    /** Returns an object, and asserts that it is the one that the release has created. */
    private static <T extends HasMetadata> T kept(Class<T> kind, String name) {
        T current = object(target, kind, name).require();
        assertThat(current.isMarkedForDeletion()).isFalse();
        assertThat(current.getMetadata().getUid())
                .isEqualTo(object(releasedTarget, kind, name)
                        .require()
                        .getMetadata()
                        .getUid());
        return current;
    }

    private static <T extends HasMetadata> Resource<T> object(TestServer server, Class<T> kind, String name) {
        return server.client().resources(kind).inNamespace("eu-default").withName(name);
    }
}
