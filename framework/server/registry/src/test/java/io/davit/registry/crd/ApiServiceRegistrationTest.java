package io.davit.registry.crd;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.meta.Meta;
import io.davit.registry.Registry;
import io.davit.registry.TestRegistry;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.watchcache.CacheWatcher;
import io.davit.registry.watchcache.WatchCache;
import io.davit.storage.Entry;
import io.davit.storage.Store;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class ApiServiceRegistrationTest {

    private static final String AUTOMANAGED_LABEL = "kube-aggregator.kubernetes.io/automanaged";

    private final TestRegistry localRegistry = new TestRegistry();
    private final ResourceTarget apiServices = localRegistry.target("apiregistration.k8s.io/v1/apiservices", "", "");
    private final WatchCache cache = apiServices.servedVersion().storage().cache();
    private final Semaphore changeSemaphore = new Semaphore(0);
    private final CacheWatcher watcher = cache.watch(cache.revision(), changeSemaphore::release);

    @AfterEach
    void close() {
        watcher.close();
        localRegistry.close();
    }

    @Test
    void registersEachServedCrdVersion() throws InterruptedException {
        createCrd("boats", "v1", "v2beta1");
        awaitCondition(() -> isRegistered("v1") && isRegistered("v2beta1"));
        ObjectNode service = apiService("v1");
        assertThat(Meta.of(service).labels()).containsExactlyEntriesOf(Map.of(AUTOMANAGED_LABEL, "true"));
        assertThat(service.get("spec"))
                .isEqualTo(TestRegistry.parse(
                        "{'group':'example.com','groupPriorityMinimum':1000,'version':'v1','versionPriority':100}"));
        assertThat(service.at("/status/conditions/0/reason").asString()).isEqualTo("Local");
        assertThat(service.at("/metadata/managedFields/0/manager").asString()).isEqualTo("kube-apiserver");
        assertThat(isRegistered("v9")).isFalse();
    }

    @Test
    void keepsASharedApiServiceUntilBothCrdsAreDeleted() throws InterruptedException {
        createCrd("boats", "v1");
        createCrd("ships", "v1", "v2");
        awaitCondition(() -> isRegistered("v1") && isRegistered("v2"));
        String uid = Meta.of(apiService("v1")).uid();
        deleteCrd("ships");
        awaitCondition(() -> !isRegistered("v2"));
        assertThat(Meta.of(apiService("v1")).uid()).isEqualTo(uid);
        deleteCrd("boats");
        awaitCondition(() -> !isRegistered("v1"));
    }

    @Test
    void unregistersAnUnservedVersion() throws InterruptedException {
        createCrd("boats", "v1", "v2");
        awaitCondition(() -> isRegistered("v1") && isRegistered("v2"));
        localRegistry.patch(
                crdTarget("boats"),
                "{'spec':{'versions':[" + versionJson("v1", true, true) + "," + versionJson("v2", false, false)
                        + "]}}");
        awaitCondition(() -> !isRegistered("v2"));
        assertThat(isRegistered("v1")).isTrue();
    }

    @Test
    void repairsAModifiedOrDeletedApiService() throws InterruptedException {
        createCrd("boats", "v1");
        awaitCondition(() -> isRegistered("v1"));
        localRegistry.patch(
                apiServiceTarget("v1"), "{'spec':{'versionPriority':7},'metadata':{'annotations':{'kept':'yes'}}}");
        awaitCondition(() -> apiService("v1").at("/spec/versionPriority").asInt() == 100);
        assertThat(Meta.of(apiService("v1")).annotations()).containsEntry("kept", "yes");
        String uid = Meta.of(apiService("v1")).uid();
        localRegistry.delete(apiServiceTarget("v1"));
        awaitCondition(
                () -> isRegistered("v1") && !Meta.of(apiService("v1")).uid().equals(uid));
    }

    @Test
    void ignoresApiServiceWithoutAutomanagedLabel() throws InterruptedException {
        createCrd("boats", "v1");
        awaitCondition(() -> isRegistered("v1"));
        localRegistry.patch(
                apiServiceTarget("v1"),
                "{'spec':{'versionPriority':7},'metadata':{'labels':{'" + AUTOMANAGED_LABEL + "':'onstart'}}}");
        // Registering a later CRD proves that the controller has seen the patch.
        createCrd("ships", "v3");
        awaitCondition(() -> isRegistered("v3"));
        assertThat(apiService("v1").at("/spec/versionPriority").asInt()).isEqualTo(7);
        deleteCrd("boats");
        deleteCrd("ships");
        awaitCondition(() -> !isRegistered("v3"));
        assertThat(isRegistered("v1")).isTrue();
    }

    @Test
    void completesRegistrationAfterACrash() throws InterruptedException {
        createCrd("boats", "v1");
        createCrd("ships", "v2");
        awaitCondition(() -> isRegistered("v1") && isRegistered("v2"));
        localRegistry.registry().close();
        deleteFromStore(apiServiceTarget("v1").key());
        deleteFromStore(crdTarget("ships").key());
        try (Registry again = Registry.open(localRegistry.store(), Clock.fixed(TestRegistry.NOW, ZoneOffset.UTC))) {
            ResourceTarget served = ResourceTarget.of(
                    Objects.requireNonNull(again.catalog()
                            .find(apiServices.servedVersion().definition().resource())),
                    "",
                    "");
            WatchCache restarted = served.servedVersion().storage().cache();
            try (CacheWatcher ignored = restarted.watch(restarted.revision(), changeSemaphore::release)) {
                awaitCondition(() -> restarted.get(apiServiceTarget("v1").key()) != null
                        && restarted.get(apiServiceTarget("v2").key()) == null);
            }
        }
    }

    /** Retries, because a closed controller may still complete its last write. */
    private void deleteFromStore(String key) {
        Store store = localRegistry.store();
        for (Optional<Entry> entry = store.get(key); entry.isPresent(); entry = store.get(key)) {
            store.compareAndSet(key, entry.get().modRevision(), null);
        }
    }

    private void createCrd(String plural, String... versions) {
        StringBuilder all = new StringBuilder();
        for (String version : versions) {
            all.append(all.isEmpty() ? "" : ",").append(versionJson(version, true, all.isEmpty()));
        }
        all.append(",").append(versionJson("v9", false, false));
        localRegistry.create(crdTarget(plural), """
                {'apiVersion':'apiextensions.k8s.io/v1','kind':'CustomResourceDefinition',
                 'metadata':{'name':'%1$s.example.com'},
                 'spec':{'group':'example.com','scope':'Namespaced','names':{'plural':'%1$s','kind':'K%1$s'},
                  'versions':[%2$s]}}""".formatted(plural, all));
    }

    private static String versionJson(String name, boolean served, boolean storage) {
        return "{'name':'%s','served':%s,'storage':%s,'schema':{'openAPIV3Schema':{'type':'object'}}}"
                .formatted(name, served, storage);
    }

    private void deleteCrd(String plural) {
        localRegistry.delete(crdTarget(plural));
    }

    private ResourceTarget crdTarget(String plural) {
        return localRegistry.target("apiextensions.k8s.io/v1/customresourcedefinitions", "", plural + ".example.com");
    }

    private ResourceTarget apiServiceTarget(String version) {
        return apiServices.withName(version + ".example.com");
    }

    private boolean isRegistered(String version) {
        return findApiService(version) != null;
    }

    private ObjectNode apiService(String version) {
        return Objects.requireNonNull(findApiService(version), version);
    }

    private @Nullable ObjectNode findApiService(String version) {
        return localRegistry.get(apiServiceTarget(version));
    }

    private void awaitCondition(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            assertThat(changeSemaphore.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
        }
    }
}
