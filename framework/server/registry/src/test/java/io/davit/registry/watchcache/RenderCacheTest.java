package io.davit.registry.watchcache;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.storage.Entry;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RenderCacheTest {

    private static final ObjectView VIEW = object -> new byte[0];
    private static final ObjectView OTHER_VIEW = object -> new byte[1];

    @Test
    void cachesPerView() {
        RenderCache renderCache = new RenderCache(10_000);
        CachedObject object = createObject("a");
        renderCache.put(object, VIEW, new byte[10]);
        renderCache.put(object, OTHER_VIEW, new byte[20]);
        assertThat(renderCache.get(object, VIEW)).hasSize(10);
        assertThat(renderCache.get(object, OTHER_VIEW)).hasSize(20);
        assertThat(renderCache.get(createObject("a"), VIEW)).as("another state").isNull();
    }

    @Test
    void evictsWhatExceedsItsCapacity() {
        RenderCache renderCache = new RenderCache(3_000);
        List<CachedObject> objects = List.of(createObject("first"), createObject("second"), createObject("third"));
        objects.forEach(each -> renderCache.put(each, VIEW, new byte[1_000]));
        assertThat(objects)
                .filteredOn(each -> renderCache.get(each, VIEW) != null)
                .hasSize(2);
    }

    @Test
    void neverExceedsItsCapacity() {
        RenderCache renderCache = new RenderCache(3_000);
        CachedObject object = createObject("large");
        renderCache.put(object, VIEW, new byte[5_000]);
        assertThat(renderCache.get(object, VIEW)).isNull();
    }

    @Test
    void holdsManyMoreRenderingsThanWouldFitAsTheyAre() {
        RenderCache renderCache = new RenderCache(30_000);
        List<CachedObject> objects = IntStream.range(0, 100)
                .mapToObj(number -> createObject(number + "-" + "name".repeat(500)))
                .toList();
        objects.forEach(each -> renderCache.put(each, VIEW, inVersion2(each)));

        assertThat(objects)
                .allSatisfy(each -> assertThat(renderCache.get(each, VIEW)).isEqualTo(inVersion2(each)));
    }

    @Test
    void restoresAnyRendering() {
        Random random = new Random(1);
        for (int round = 0; round < 2_000; round++) {
            byte[] base = new byte[random.nextInt(300)];
            int alphabet = 1 + random.nextInt(256);
            IntStream.range(0, base.length).forEach(at -> base[at] = (byte) random.nextInt(alphabet));
            ByteArrayOutputStream target = new ByteArrayOutputStream();
            for (int piece = random.nextInt(6); piece > 0; piece--) {
                int from = random.nextInt(base.length + 1);
                target.write(base, from, random.nextInt(base.length - from + 1));
                random.ints(random.nextInt(3)).forEach(target::write);
            }

            assertThat(Delta.apply(base, Delta.encode(base, target.toByteArray())))
                    .isEqualTo(target.toByteArray());
        }
    }

    private static byte[] inVersion2(CachedObject object) {
        return new String(object.json(), StandardCharsets.UTF_8)
                .replace("\"v1\"", "\"v2beta1\"")
                .getBytes(StandardCharsets.UTF_8);
    }

    private static CachedObject createObject(String name) {
        byte[] json = ("{\"apiVersion\":\"v1\",\"kind\":\"Thing\",\"metadata\":{\"name\":\"" + name + "\"}}")
                .getBytes(StandardCharsets.UTF_8);
        return CachedObject.of(new Entry("/registry/things/" + name, json, 1, 1));
    }
}
