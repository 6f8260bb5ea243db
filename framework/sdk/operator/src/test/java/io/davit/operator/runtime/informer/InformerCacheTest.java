package io.davit.operator.runtime.informer;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.ScriptedServer;
import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.connection.Connections;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class InformerCacheTest {

    private static List<String> recordEvents(InformerCache<ConfigMap> informerCache) {
        List<String> events = new CopyOnWriteArrayList<>();
        informerCache.onChange(
                change -> events.add(change.object().getMetadata().getResourceVersion()));
        return events;
    }

    private static ConfigMap configMap(String name, int resourceVersion) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName(name)
                .withUid(name)
                .withResourceVersion(Integer.toString(resourceVersion))
                .endMetadata()
                .build();
    }

    @Test
    void reportsDeletionOfWrittenObjectMissingFromRelist() throws Exception {
        KubernetesJson json = new KubernetesJson();
        try (ScriptedServer server = new ScriptedServer(100);
                KubernetesClient client =
                        Connections.clientBuilder(server.config(), json).build();
                InformerFactory informerFactory =
                        new InformerFactory(new ApiClient(client, json, Duration.ofMinutes(1)))) {
            InformerCache<ConfigMap> cache =
                    informerFactory.cacheFor(WatchScope.all(Kind.of(ConfigMap.class), Set.of()));
            List<String> changes = new CopyOnWriteArrayList<>();
            cache.onChange(change -> changes.add(change.object().getMetadata().getName() + " " + change.verb()));
            informerFactory.start(List.of(cache), Duration.ofMinutes(1));

            cache.wrote(configMap("deleted", 7));
            cache.wrote(configMap("listed", 9));
            cache.wrote(configMap("newer", 10));
            server.resourceVersionByName.put("listed", 9);
            server.expireWatches();

            TestServer.await("the watch after the relist", () -> server.watchQueries.size() == 2);
            assertThat(changes).containsExactly("deleted was deleted");
            assertThat(cache.all())
                    .extracting(each -> each.getMetadata().getName())
                    .containsExactly("listed", "newer");
        }
    }

    @Test
    void notifiesOnlyOtherControllersOfWrite() throws Exception {
        KubernetesJson json = new KubernetesJson();
        try (ScriptedServer server = new ScriptedServer(100);
                KubernetesClient client =
                        Connections.clientBuilder(server.config(), json).build();
                InformerFactory informerFactory =
                        new InformerFactory(new ApiClient(client, json, Duration.ofMinutes(1)))) {
            WatchScope<ConfigMap> scope = WatchScope.all(Kind.of(ConfigMap.class), Set.of());
            InformerCache<ConfigMap> writer = informerFactory.newView().cacheFor(scope);
            InformerCache<ConfigMap> reader = informerFactory.newView().cacheFor(scope);
            List<String> writerEvents = recordEvents(writer);
            List<String> readerEvents = recordEvents(reader);
            informerFactory.start(List.of(writer, reader), Duration.ofMinutes(1));

            ConfigMap written = configMap("a", 7);
            writer.wrote(written);
            assertThat(writer.get(Key.of(written))).contains(written);
            assertThat(reader.get(Key.of(written))).isEmpty();

            server.sendWatchEvent("ADDED", "a", 7);
            server.sendWatchEvent("MODIFIED", "a", 8);
            TestServer.await("both changes", () -> readerEvents.size() == 2 && writerEvents.size() == 1);
            assertThat(readerEvents).containsExactly("7", "8");
            assertThat(writerEvents).containsExactly("8");
            assertThat(server.watchQueries).hasSize(1);
        }
    }
}
