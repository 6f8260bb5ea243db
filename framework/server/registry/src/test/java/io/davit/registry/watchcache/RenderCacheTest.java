package io.davit.registry.watchcache;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.storage.Entry;
import java.nio.charset.StandardCharsets;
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
    void evictsTheLeastRecentlyUsed() {
        RenderCache renderCache = new RenderCache(3_000);
        CachedObject first = createObject("first");
        CachedObject second = createObject("second");
        CachedObject third = createObject("third");
        renderCache.put(first, VIEW, new byte[1_000]);
        renderCache.put(second, VIEW, new byte[1_000]);
        assertThat(renderCache.get(first, VIEW)).isNotNull();
        renderCache.put(third, VIEW, new byte[1_000]);
        assertThat(renderCache.get(second, VIEW)).isNull();
        assertThat(renderCache.get(first, VIEW)).isNotNull();
        assertThat(renderCache.get(third, VIEW)).isNotNull();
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
