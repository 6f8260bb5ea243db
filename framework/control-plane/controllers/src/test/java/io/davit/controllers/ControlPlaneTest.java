package io.davit.controllers;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.test.DavitExtension;
import io.davit.test.RunningDavit;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(DavitExtension.class)
class ControlPlaneTest {

    private static KubernetesClient client;
    private static ControlPlane controllers;

    @BeforeAll
    static void start(RunningDavit davit) {
        client = davit.client();
        controllers = ControlPlane.start(davit.config("admin"), ControlPlane.controllers());
    }

    @AfterAll
    static void stop() {
        controllers.close();
    }

    private static void await(String description, BooleanSupplier condition) {
        Await.atMost(Duration.ofSeconds(30)).alias(description).until(condition::getAsBoolean);
    }

    private static boolean isDeleted(HasMetadata object) {
        return client.resource(object).get() == null;
    }

    private static Namespace createNamespace(String name) {
        return client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .endMetadata()
                        .build())
                .create();
    }

    private static ConfigMap createConfigMap(String namespace, String name, HasMetadata... owners) {
        ConfigMap map = new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(name)
                .endMetadata()
                .build();
        for (HasMetadata owner : owners) {
            map.getMetadata()
                    .getOwnerReferences()
                    .add(new OwnerReferenceBuilder()
                            .withApiVersion(owner.getApiVersion())
                            .withKind(owner.getKind())
                            .withName(owner.getMetadata().getName())
                            .withUid(owner.getMetadata().getUid())
                            .withBlockOwnerDeletion(true)
                            .build());
        }
        return client.resource(map).create();
    }

    @Test
    void createsNamespaceDefaultsAndDeletesContentOnDeletion() throws Exception {
        Namespace life = createNamespace("life");
        await(
                "service account",
                () -> client.serviceAccounts()
                                .inNamespace("life")
                                .withName("default")
                                .get()
                        != null);
        await(
                "certificates",
                () -> client.configMaps()
                                .inNamespace("life")
                                .withName("kube-root-ca.crt")
                                .get()
                        != null);
        createConfigMap("life", "one");

        client.resource(life).delete();

        await("namespace is gone", () -> isDeleted(life));
        assertThat(client.configMaps().inNamespace("life").list().getItems()).isEmpty();
    }

    @Test
    void deletesDependentsWhenLastOwnerIsDeleted() throws Exception {
        ConfigMap one = createConfigMap("default", "one");
        ConfigMap other = createConfigMap("default", "other");
        ConfigMap both = createConfigMap("default", "both", one, other);
        ConfigMap child = createConfigMap("default", "child", both);

        client.resource(one).delete();
        await(
                "one owner is left",
                () -> client.resource(both)
                                .get()
                                .getMetadata()
                                .getOwnerReferences()
                                .size()
                        == 1);

        client.resource(other).delete();
        await("dependents are gone", () -> isDeleted(both) && isDeleted(child));
    }

    @Test
    void foregroundDeletionRemovesTheOwnerLast() throws Exception {
        ConfigMap owner = createConfigMap("default", "owner");
        ConfigMap dependent = createConfigMap("default", "dependent", owner);
        dependent.getMetadata().getFinalizers().add("example.com/wait");
        client.resource(dependent).update();

        client.resource(owner)
                .withPropagationPolicy(DeletionPropagation.FOREGROUND)
                .delete();
        await(
                "the dependent is being deleted",
                () -> client.resource(dependent).get().getMetadata().getDeletionTimestamp() != null);
        assertThat(isDeleted(owner)).isFalse();

        ConfigMap free = client.resource(dependent).get();
        free.getMetadata().getFinalizers().clear();
        client.resource(free).update();
        await("both are gone", () -> isDeleted(dependent) && isDeleted(owner));
    }

    @Test
    void keepsOrphanedDependents() throws Exception {
        ConfigMap parent = createConfigMap("default", "parent");
        ConfigMap orphan = createConfigMap("default", "orphan", parent);

        client.resource(parent)
                .withPropagationPolicy(DeletionPropagation.ORPHAN)
                .delete();

        await("the owner is gone", () -> isDeleted(parent));
        assertThat(client.resource(orphan).get().getMetadata().getOwnerReferences())
                .isEmpty();
    }
}
