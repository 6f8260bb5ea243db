package io.davit.operator.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.BeforeDisruption;
import io.davit.operator.Desired;
import io.davit.operator.Events;
import io.davit.operator.External;
import io.davit.operator.Observed;
import io.davit.operator.Operator;
import io.davit.operator.runtime.Item;
import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.api.ClientVariant;
import io.davit.operator.runtime.preview.ReadOnlyInterceptor;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Previews later releases against the objects that a first one created. */
class UpgradePreviewTest {

    @AutoClose
    private static final TestServer SERVER = new TestServer();

    private static final String PASSWORD = "hunter2";

    @Operator
    static class First {
        @Desired
        Secret login(Item item) {
            return secret(PASSWORD);
        }

        @Desired(recreate = true)
        ConfigMap settings(Item item) {
            return new ConfigMapBuilder()
                    .withImmutable(true)
                    .addToData("image", image())
                    .build();
        }

        @Desired(awaited = false)
        Deployment server(Item item, Secret login) {
            return new DeploymentBuilder()
                    .withNewSpec()
                    .withNewSelector()
                    .addToMatchLabels("app", "shop")
                    .endSelector()
                    .withNewTemplate()
                    .withNewMetadata()
                    .addToLabels("app", "shop")
                    .endMetadata()
                    .withNewSpec()
                    .addNewContainer()
                    .withName("web")
                    .withImage(image())
                    .withArgs(login.getData().get("image"))
                    .endContainer()
                    .endSpec()
                    .endTemplate()
                    .endSpec()
                    .build();
        }

        String image() {
            return "shop:1";
        }
    }

    @Operator
    static class Harmful extends First {
        @Override
        @Desired("login")
        Secret login(Item item) {
            return secret(PASSWORD);
        }

        @Override
        String image() {
            return "shop:2";
        }
    }

    @Operator
    static class Rotating extends First {
        @Override
        @Desired("login")
        Secret login(Item item) {
            return secret("another")
                    .edit()
                    .withNewMetadata()
                    .withName("a")
                    .endMetadata()
                    .build();
        }
    }

    @Operator
    static class WithExternal extends First {
        @External(keep = true)
        String bucket(Item item) {
            throw new AssertionError("called");
        }

        @Desired
        ServiceAccount account(Item item, Optional<String> bucket) {
            return new ServiceAccount();
        }
    }

    @Operator
    static class Invalid extends First {
        @Desired
        ServiceAccount account(Item item, Events events) {
            events.record(item, Events.Type.WARNING, "Previewed", "must not be recorded");
            return new ServiceAccountBuilder()
                    .withNewMetadata()
                    .addToLabels("a", PASSWORD + "!")
                    .endMetadata()
                    .build();
        }
    }

    @Operator
    static class Guarded extends First {
        @Observed
        int servers(Item item, Optional<Deployment> server) {
            return server.isPresent() ? 1 : 0;
        }

        @Desired
        Optional<ServiceAccount> account(Item item, Optional<Integer> servers) {
            return servers.filter(count -> count > 0).map(any -> new ServiceAccount());
        }

        @BeforeDisruption("server")
        void release(Item item, Deployment member) {
            throw new AssertionError("called");
        }
    }

    @Operator
    static class GuardedUpgrade extends Guarded {
        @Override
        String image() {
            return "shop:2";
        }
    }

    @Operator(selector = "tier=gold")
    static class Narrowed extends First {}

    /** The key is named like a field whose values are shown. */
    private static Secret secret(String password) {
        return new SecretBuilder().addToStringData("image", password).build();
    }

    @BeforeAll
    static void runTheFirstRelease() {
        SERVER.installCrds(Item.class);
        Item item = new Item();
        item.getMetadata().setName("a");
        SERVER.client().resource(item).create();
        try (var application = SERVER.startApplication(List.of(First.class))) {
            TestServer.await(
                    "the status", () -> SERVER.client().resource(item).require().getStatus() != null);
        }
    }

    private static String runPreview(Class<?> release, int exitCode) {
        List<?> before = listAllObjects();
        StringJoiner output = new StringJoiner("\n");
        try (var application = SERVER.startApplication(List.of(release), "davit.operator.enabled=false")) {
            int code = new UpgradePreview(application.getBean(ClusterFactory.class))
                    .run(Map.of("default", SERVER.config()), output::add);
            assertThat(code).as("%s", output).isEqualTo(exitCode);
        }
        assertThat(listAllObjects()).isEqualTo(before);
        assertThat(output.toString()).doesNotContain(PASSWORD, "aHVudGVyMg");
        return output.toString();
    }

    private static List<?> listAllObjects() {
        return Stream.<Class<? extends HasMetadata>>of(
                        Item.class, Secret.class, ConfigMap.class, Deployment.class, ServiceAccount.class, Event.class)
                .map(kind -> SERVER.client().resources(kind).list().getItems())
                .toList();
    }

    @Test
    void reportsNoChangesForSameRelease() {
        assertThat(runPreview(First.class, 0)).endsWith("Resources: 1. No changes.");
    }

    @Test
    void reportsCreationsReplacementsAndRestartsButKeepsTheFormerSecret() {
        assertThat(runPreview(Harmful.class, 3))
                .contains(
                        "create  Secret default/a-login",
                        "replace ConfigMap default/a",
                        "restart Deployment default/a",
                        "spec.template.spec.containers[0].image: shop:1 -> shop:2")
                .doesNotContain("delete");
    }

    @Test
    void passesAPlannedSecretToLaterMethodsWithoutPrintingIt() {
        assertThat(runPreview(Rotating.class, 2))
                .contains("change  Secret default/a", "data.image: changed", "args[0]: changed");
    }

    @Test
    void reportsDependentsOfAnExternalMethodAsUnknown() {
        assertThat(runPreview(WithExternal.class, 4))
                .contains("unknown bucket: not called", "unknown account: depends on bucket");
    }

    @Test
    void observesAndReportsTheRestartsOfGuardedMembers() {
        assertThat(runPreview(Guarded.class, 2))
                .contains("create  ServiceAccount default/a")
                .doesNotContain("restart ");
        assertThat(runPreview(GuardedUpgrade.class, 3)).contains("restart member default/a, one at a time");
    }

    @Test
    void reportsRejectedDryRunAsError() {
        assertThat(runPreview(Invalid.class, 1))
                .contains("ServiceAccount default/a was rejected: 422 Invalid, metadata.labels");
    }

    @Test
    void reportsNoDeletionsOutsideTheSelector() {
        assertThat(runPreview(Narrowed.class, 4)).contains("may belong to another installation");
        SERVER.client().resources(Item.class).withName("a").edit(item -> {
            item.getMetadata().setAnnotations(Map.of("items.example.com/managed-by-selector", "tier=gold"));
            return item;
        });
        assertThat(runPreview(Narrowed.class, 4)).contains("not managed").doesNotContain("Delete");
    }

    @Test
    void rejectsWritesFromApplicationClient() {
        var secret = ClientVariant.derive(SERVER.client(), "read-only", new ReadOnlyInterceptor())
                .secrets()
                .withName("a");

        assertThat(secret.get()).isNotNull();
        assertThatThrownBy(secret::delete).hasStackTraceContaining("not allowed in an upgrade preview");
        assertThatThrownBy(() -> secret.patch("{}")).hasStackTraceContaining("not allowed in an upgrade preview");
    }
}
