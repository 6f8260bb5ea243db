package io.davit.operator.runtime.reconcile.finalization;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.apply.StaleObjectException;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.informer.InformerFactory;
import io.davit.operator.runtime.informer.WatchScope;
import io.davit.operator.runtime.reconcile.step.CurrentResource;
import io.davit.operator.runtime.state.StateAnnotation;
import io.davit.operator.runtime.state.StateKeys;
import io.davit.operator.runtime.state.StateStore;
import io.davit.operator.runtime.status.ConditionPolicy;
import io.davit.operator.runtime.status.StatusReader;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FinalizerTest {

    @Test
    void removalFromDeletedResourceThrowsStaleObject() {
        try (TestServer server = new TestServer()) {
            ApiClient api = new ApiClient(server.client(), new KubernetesJson(), Duration.ofSeconds(30));
            Finalizer finalizer = new Finalizer("example.com", Set.of());
            ConfigMap cached = server.client()
                    .resource(new ConfigMapBuilder()
                            .withNewMetadata()
                            .withName("page")
                            .endMetadata()
                            .build())
                    .create();
            server.client().resource(cached).delete();

            assertThatThrownBy(() -> finalizer.removeFrom(track(api, cached))).isInstanceOf(StaleObjectException.class);
        }
    }

    private static CurrentResource track(ApiClient api, HasMetadata resource) {
        InformerCache<HasMetadata> cache =
                new InformerFactory(api).resourceCache(new WatchScope<>(Kind.of(resource), "", "", Set.of(), ""));
        StateAnnotation state =
                new StateAnnotation("example.com", "configmaps", new StateKeys(api, "key", InstantSource.system()));
        return new CurrentResource.Factory(api, "example.com", new StatusReader(api, ConditionPolicy.NONE), cache)
                .track(resource, new StateStore(api, state, () -> false, resource));
    }
}
