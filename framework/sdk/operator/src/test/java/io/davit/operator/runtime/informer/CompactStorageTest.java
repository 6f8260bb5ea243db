package io.davit.operator.runtime.informer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.cache.Key;
import io.davit.operator.cache.ObjectChange;
import io.davit.operator.client.KubernetesClients;
import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.CachedJson;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.api.ObservedMeta;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CompactStorageTest {

    private static final Kind<ConfigMap> CONFIG_MAP_KIND = Kind.of(ConfigMap.class);
    private static final int OBJECT_COUNT = 3 * CompactStorage.MIN_OBJECTS_FOR_COMPRESSION;

    private static ConfigMap applyConfigMap(ApiClient api, int number, String color) {
        ObjectNode tree = api.tree(new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName("c%03d".formatted(number))
                .addToLabels("color", color)
                .endMetadata()
                .addToData("managedFields", "größe ] \"" + number)
                .build());
        return api.apply(CONFIG_MAP_KIND, tree, "test", ApiClient.Mode.WRITE);
    }

    private static long appliedDigest(ConfigMap object) {
        return ((ObservedMeta) object.getMetadata()).appliedDigest();
    }

    @Test
    void returnsListedAndWatchedObjectsFromCompressedCache() {
        try (TestServer server = new TestServer()) {
            ApiClient api = new ApiClient(server.client(), new KubernetesJson(), Duration.ofMinutes(1));
            try (InformerFactory compact = new InformerFactory(api);
                    InformerFactory decoded = new InformerFactory(api)) {
                List<ConfigMap> written = IntStream.range(0, OBJECT_COUNT)
                        .mapToObj(number -> applyConfigMap(api, number, "red"))
                        .toList();
                WatchScope<ConfigMap> scope = new WatchScope<>(CONFIG_MAP_KIND, "color", "", Set.of(), "test");
                InformerCache<ConfigMap> cache = compact.withLabels(scope);
                InformerCache<ConfigMap> plain = decoded.cacheFor(scope);
                plain.keepDecoded();
                compact.start(List.of(cache), Duration.ofMinutes(1));
                decoded.start(List.of(plain), Duration.ofMinutes(1));

                Key cold = Key.of(written.get(OBJECT_COUNT / 2));
                ConfigMap first = cache.get(cold).orElseThrow();
                assertThat(cache.get(cold)).containsSame(first);
                assertThat(cache.all()).isEqualTo(written).isEqualTo(plain.all());
                assertThat(cache.all().stream().map(CompactStorageTest::appliedDigest))
                        .doesNotContain(0L)
                        .isEqualTo(written.stream()
                                .map(CompactStorageTest::appliedDigest)
                                .toList());
                WeakReference<ConfigMap> unused =
                        new WeakReference<>(cache.all().getLast());
                TestServer.await("an unused object is garbage collected", () -> {
                    System.gc();
                    return unused.get() == null;
                });
                assertThat(cache.all()).isEqualTo(written);
                assertThat(plain.get(cold)).containsSame(plain.all().get(OBJECT_COUNT / 2));

                List<ObjectChange<ConfigMap>> changes = new CopyOnWriteArrayList<>();
                cache.onChange(changes::add);
                List<ConfigMap> changed = IntStream.range(0, OBJECT_COUNT)
                        .mapToObj(number -> applyConfigMap(api, number, "blue"))
                        .toList();
                TestServer.await("all changes", () -> changes.size() == OBJECT_COUNT);
                assertThat(changes.stream().map(ObjectChange::before)).isEqualTo(written);
                assertThat(cache.labelled(null, Map.of("color", "blue"))).isEqualTo(changed);
                assertThat(cache.labelled(null, Map.of("color", "red"))).isEmpty();
            }
        }
    }

    @Test
    void stripsOnlyTopLevelManagedFields() {
        String json = "xx{'spec':{'metadata':{'managedFields':[1]}},'metadata':{'managedFields': [%s],'name':'ä'}}"
                .replace('\'', '"');
        byte[] source = json.formatted("{\"a\":[\"]\"]}").getBytes(UTF_8);
        try (KubernetesClient client = KubernetesClients.create(Config.empty())) {
            ApiClient api = new ApiClient(client, new KubernetesJson(), Duration.ZERO);
            assertThat(CachedJson.withoutManagedFields(api, ByteBuffer.wrap(source, 2, source.length - 2)))
                    .asString(UTF_8)
                    .isEqualTo(json.formatted("").substring(2));
        }
    }

    @Test
    void compressesSimilarObjectsAndPreservesIncompressibleOnes() {
        Random random = new Random(1);
        byte[] large = new byte[100_000];
        random.nextBytes(large);
        byte[] similar = new byte[2_000];
        random.nextBytes(similar);
        try (JsonCompressor compressor = new JsonCompressor()) {
            byte[] compressedLarge = compressor.compress(large);
            compressor.compress(similar);
            similar[1_000]++;
            byte[] compressedSimilar = compressor.compress(similar);
            assertThat(compressedSimilar).hasSizeLessThan(100);
            assertThat(compressor.decompress(compressedSimilar)).isEqualTo(similar);
            assertThat(compressor.decompress(compressedLarge)).isEqualTo(large);
        }
    }
}
