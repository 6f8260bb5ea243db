package io.davit.registry.watchcache;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.storage.Entry;
import java.nio.charset.StandardCharsets;
import java.util.List;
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

    private static CachedObject createObject(String name) {
        byte[] json = ("{\"apiVersion\":\"v1\",\"kind\":\"Thing\",\"metadata\":{\"name\":\"" + name + "\"}}")
                .getBytes(StandardCharsets.UTF_8);
        return CachedObject.of(new Entry("/registry/things/" + name, json, 1, 1));
    }
}
