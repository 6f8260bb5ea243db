package io.davit.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Resources;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

/** Which objects an operator adopts, keeps, deletes and recreates. No garbage collector runs here. */
class DeletionTest {

    @Operator(name = "logins", selector = "for=logins")
    static class Logins {
        @Desired("admin")
        Secret admin(Item item, Optional<Secret> admin) {
            return passwordSecret(admin);
        }

        @Desired("replica-admin")
        Secret replica(Item item, Optional<Secret> replica) {
            return passwordSecret(replica);
        }
    }

    /** One Secret for each name in the value. */
    @Operator(name = "named", selector = "for=named", retired = ConfigMap.class)
    static class Named {
        @Desired
        List<Secret> secrets(Item item) {
            return Stream.of(item.value().split(","))
                    .map(name -> new SecretBuilder()
                            .withMetadata(Items.metadataBuilder(name).build())
                            .build())
                    .toList();
        }
    }

    @Operator(name = "keeper", selector = "for=keeper")
    static class Keeper {
        @Desired(value = "data", keep = true)
        Optional<Secret> data(Item item, Optional<Secret> data) {
            return data.or(() -> Optional.of(passwordSecret(data)));
        }

        @Desired(value = "far", anyNamespace = true)
        ConfigMap far(Item item) {
            return new ConfigMap();
        }
    }

    @Operator(name = "outside", selector = "for=outside")
    static class Outside {
        @External(keep = true)
        String address(Item item) {
            if (item.value().equals("down")) {
                throw new IllegalStateException("unavailable");
            }
            return item.value();
        }

        @Desired
        Optional<ConfigMap> connection(Item item, Optional<String> address) {
            return address.map(
                    it -> new ConfigMapBuilder().addToData("address", it).build());
        }
    }

    /** The value is a label of the pods and the size of their volume. */
    @Operator(name = "servers", selector = "for=servers")
    static class Servers {
        @Desired(recreate = true, awaited = false)
        StatefulSet servers(Item item) {
            List<String> values = List.of(item.value().split(","));
            PodTemplateSpec pods = Items.podTemplate(item);
            pods.getMetadata().getLabels().put("team", values.getFirst());
            return new StatefulSetBuilder()
                    .withNewSpec()
                    .withNewSelector()
                    .withMatchLabels(Resources.labels(item))
                    .endSelector()
                    .withTemplate(pods)
                    .addNewVolumeClaimTemplate()
                    .withNewMetadata()
                    .withName("data")
                    .endMetadata()
                    .withNewSpec()
                    .withAccessModes("ReadWriteOnce")
                    .withNewResources()
                    .addToRequests("storage", new Quantity(values.getLast()))
                    .endResources()
                    .endSpec()
                    .endVolumeClaimTemplate()
                    .endSpec()
                    .build();
        }
    }

    @Operator(name = "sealed", selector = "for=sealed")
    static class Sealed {
        @Desired(recreate = true)
        Secret login(Item item, Optional<Secret> login) {
            return passwordSecret(login)
                    .edit()
                    .withImmutable(true)
                    .addToStringData("user", item.value())
                    .build();
        }
    }

    private static Secret passwordSecret(Optional<Secret> before) {
        return new SecretBuilder()
                .addToStringData(
                        "password",
                        before.map(it -> Resources.text(it, "password"))
                                .orElse(UUID.randomUUID().toString()))
                .build();
    }

    private static TestServer server;
    private static Items items;
    private static ConfigurableApplicationContext application;

    @BeforeAll
    static void start() {
        server = new TestServer();
        server.installCrds(Item.class);
        items = new Items(server);
        application = startApplication();
    }

    private static ConfigurableApplicationContext startApplication() {
        return server.startApplication(
                List.of(Logins.class, Named.class, Keeper.class, Outside.class, Servers.class, Sealed.class),
                "davit.operator.namespaces=default",
                "davit.operator.retry.initial-interval=100ms");
    }

    @AfterAll
    static void stop() {
        application.close();
        server.close();
    }

    private static String uidOf(Class<? extends HasMetadata> kind, String name) {
        return items.get(kind, name).getMetadata().getUid();
    }

    /** Writes an object as an earlier release of the operator did. */
    private static <T extends HasMetadata> T applyAs(String operator, T object) {
        return server.client().resource(object).fieldManager(operator).serverSideApply();
    }

    private static Secret secret(ObjectMetaBuilder metadata) {
        return new SecretBuilder()
                .withMetadata(metadata.build())
                .addToData("password", "b2xk")
                .build();
    }

    private static OwnerReference ownerReference(Item item) {
        return new OwnerReference(
                item.getApiVersion(),
                true,
                true,
                item.getKind(),
                Resources.name(item),
                item.getMetadata().getUid());
    }

    private static void awaitIdle() throws InterruptedException {
        TestServer.await("quiet", application.getBean(Operators.class)::isIdle);
    }

    @Test
    void doesNotTakeOverDependentOfAnotherResource() {
        items.applyAndAwaitReconciled("logins", "shop", "x");
        Secret first = items.get(Secret.class, "shop-replica-admin");

        assertThat(items.awaitReadyReason(items.apply("logins", "shop-replica", "x"), "Exists"))
                .contains("it belongs to Item default/shop");
        assertThat(items.get(Secret.class, "shop-replica-admin")).isEqualTo(first);
    }

    @Test
    void adoptsOrphanedSecretAndPreservesData() {
        Item item = items.applyAndAwaitReconciled("logins", "orphan", "x");
        Secret before = items.get(Secret.class, "orphan-admin");

        items.mergePatch(before, "{'metadata':{'ownerReferences':null}}");

        Secret adopted = server.awaitObject(Secret.class, "orphan-admin", it -> it.hasOwnerReferenceFor(item));
        assertThat(adopted.getData()).isEqualTo(before.getData());
    }

    @Test
    void adoptsRestoredObjectByItsLabel() {
        server.client()
                .resource(secret(Items.metadataBuilder("restored-admin").addToLabels("logins/part", "admin")))
                .create();

        Item item = items.applyAndAwaitReconciled("logins", "restored", "x");

        Secret adopted = items.get(Secret.class, "restored-admin");
        assertThat(Resources.text(adopted, "password")).isEqualTo("old");
        assertThat(adopted.hasOwnerReferenceFor(item)).isTrue();
    }

    @Test
    void doesNotAdoptTheOrphanOfAnotherResource() {
        server.client()
                .resource(secret(Items.metadataBuilder("theirs")
                        .addToLabels("named/part", "")
                        .addToAnnotations("named/origin", "other/theirs")))
                .create();

        items.awaitReadyReason(items.apply("named", "greedy", "theirs,mine"), "Exists");

        assertThat(items.get(Secret.class, "theirs").getMetadata().getOwnerReferences())
                .isEmpty();
        assertThat(items.find(Secret.class, "mine")).isPresent();
    }

    @Test
    void doesNotPruneUserCopyOfDependent() {
        items.applyAndAwaitReconciled("named", "copied", "original");
        Secret copy = items.get(Secret.class, "original")
                .edit()
                .editMetadata()
                .withName("copy")
                .withUid(null)
                .withResourceVersion(null)
                .endMetadata()
                .build();
        server.client().resource(copy).create();

        items.applyAndAwaitReconciled("named", "copied", "next");

        assertThat(items.find(Secret.class, "original")).isEmpty();
        assertThat(items.find(Secret.class, "copy")).isPresent();
    }

    @Test
    void prunesOnlyOwnedObjectsOfKindsNoLongerManaged() throws Exception {
        Item item = items.applyAndAwaitReconciled("named", "upgraded", "current");
        for (ObjectMetaBuilder metadata : List.of(
                Items.metadataBuilder("unrecorded").addToAnnotations("named/resource", "default/upgraded"),
                Items.metadataBuilder("recorded")
                        .addToAnnotations("named/resource", "default/upgraded")
                        .addToAnnotations("named/origin", "upgraded/default/recorded")
                        .addToAnnotations("named/keep", "true"),
                Items.metadataBuilder("owned").withOwnerReferences(ownerReference(item)))) {
            applyAs(
                    "named",
                    new ConfigMapBuilder()
                            .withMetadata(metadata.addToLabels("named/part", "").build())
                            .build());
        }
        TestServer.await(
                "the owned one is deleted",
                () -> items.find(ConfigMap.class, "owned").isEmpty());

        awaitIdle();

        assertThat(items.find(ConfigMap.class, "unrecorded")).isPresent();
        assertThat(items.find(ConfigMap.class, "recorded")).isPresent();
    }

    @Test
    void addsTheKeepAnnotationToObjectsOfEarlierReleases() {
        applyAs(
                "keeper",
                secret(Items.metadataBuilder("unmarked-data")
                        .addToLabels("keeper/part", "data")
                        .addToAnnotations("keeper/resource", "default/unmarked")));
        Item owner = items.apply("nobody", "owning", "x");
        applyAs(
                "keeper",
                secret(Items.metadataBuilder("owning-data")
                        .addToLabels("keeper/part", "data")
                        .withOwnerReferences(ownerReference(owner))));

        for (String name : List.of("unmarked", "owning")) {
            items.applyAndAwaitReconciled("keeper", name, "x");

            Secret retained = server.awaitObject(
                    Secret.class,
                    name + "-data",
                    it -> it.getMetadata().getAnnotations().containsKey("keeper/keep"));
            assertThat(retained.getMetadata().getOwnerReferences()).isEmpty();
            assertThat(Resources.text(retained, "password")).isEqualTo("old");
        }
    }

    @Test
    void doesNotRewriteOwnedObjectWithoutOriginAnnotation() {
        application.close();
        Item owner = items.apply("logins", "old", "x");
        Secret before = applyAs(
                "logins",
                secret(Items.metadataBuilder("old-admin")
                        .addToLabels("logins/part", "admin")
                        .withOwnerReferences(ownerReference(owner))));

        application = startApplication();
        items.awaitReadyReason(owner, "Reconciled");

        assertThat(items.get(Secret.class, "old-admin")).isEqualTo(before);
    }

    @Test
    void deletesOnlyOrphansThatTheOperatorApplied() throws Exception {
        Function<String, ConfigMap> leftoverOf = resource -> new ConfigMapBuilder()
                .withMetadata(Items.metadataBuilder(resource.replace('/', '-'))
                        .addToLabels("keeper/part", "far")
                        .addToAnnotations("keeper/resource", resource)
                        .build())
                .build();
        applyAs("keeper", leftoverOf.apply("unwatched/item"));
        server.client().resource(leftoverOf.apply("default/restored-later")).create();
        applyAs("keeper", leftoverOf.apply("default/vanished"));

        TestServer.await(
                "the leftover is deleted",
                () -> items.find(ConfigMap.class, "default-vanished").isEmpty());
        awaitIdle();

        assertThat(items.find(ConfigMap.class, "unwatched-item")).isPresent();
        assertThat(items.find(ConfigMap.class, "default-restored-later")).isPresent();
    }

    @Test
    void skipsDeleteWithStaleResourceVersion() {
        Secret seen = server.client()
                .resource(secret(Items.metadataBuilder("moving")))
                .create();
        items.mergePatch(seen, "{'metadata':{'labels':{'changed':'yes'}}}");
        ApiClient api = new ApiClient(server.client(), new KubernetesJson(), Duration.ofSeconds(30));

        assertThat(api.deleteUnchanged(seen, DeletionPropagation.BACKGROUND)).isFalse();
        assertThat(api.deleteUnchanged(items.get(Secret.class, "moving"), DeletionPropagation.BACKGROUND))
                .isTrue();
        assertThat(items.find(Secret.class, "moving")).isEmpty();
    }

    @Test
    void doesNotRecreateIfTheReplacementIsInvalid() {
        items.applyAndAwaitReconciled("servers", "typo", "sales,1Gi");
        String uid = uidOf(StatefulSet.class, "typo");

        items.awaitReadyReason(items.apply("servers", "typo", "sales and more,1Gi"), "Invalid");
        assertThat(items.awaitReadyReason(items.apply("servers", "typo", "sales and more,2Gi"), "Invalid"))
                .contains("sales and more");

        assertThat(uidOf(StatefulSet.class, "typo")).isEqualTo(uid);
        assertThat(items.get(StatefulSet.class, "typo").isMarkedForDeletion()).isFalse();
    }

    @Test
    void orphansPodsWhenRecreatingStatefulSet() {
        items.applyAndAwaitReconciled("servers", "grown", "sales,1Gi");
        Item item = items.apply("servers", "grown", "sales,2Gi");
        StatefulSet old = server.awaitObject(StatefulSet.class, "grown", HasMetadata::isMarkedForDeletion);
        assertThat(old.getFinalizers()).containsExactly("orphan");

        items.mergePatch(old, "{'metadata':{'finalizers':null}}");

        items.awaitReadyReason(item, "Reconciled");
        assertThat(uidOf(StatefulSet.class, "grown"))
                .isNotEqualTo(old.getMetadata().getUid());
    }

    @Test
    void keepsPasswordsAndDependentsAfterARestart() {
        items.applyAndAwaitReconciled("sealed", "vault", "anna");
        items.applyAndAwaitReconciled("outside", "link", "db.example.com");
        Secret before = items.get(Secret.class, "vault");
        application.close();
        Item renamed = items.apply("sealed", "vault", "ben");
        Item unavailable = items.apply("outside", "link", "down");

        application = startApplication();

        items.awaitReadyReason(renamed, "Reconciled");
        Secret recreated = items.get(Secret.class, "vault");
        assertThat(Resources.text(recreated, "user")).isEqualTo("ben");
        assertThat(Resources.text(recreated, "password")).isEqualTo(Resources.text(before, "password"));
        items.awaitReadyReason(unavailable, "Failed");
        assertThat(items.find(ConfigMap.class, "link")).isPresent();
    }
}
