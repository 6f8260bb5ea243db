package io.davit.registry.watchcache;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.storage.Entry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SortedObjectsTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void behavesLikeASortedMap(int seed) {
        Random random = new Random(seed);
        TreeMap<String, CachedObject> model = new TreeMap<>();
        SortedObjects objects = SortedObjects.EMPTY;
        for (int i = 0; i < 20_000; i++) {
            String key = "/registry/x/" + random.nextInt(3_000);
            boolean grows = i / 5_000 % 2 == 0;
            if (random.nextInt(10) < (grows ? 8 : 2)) {
                CachedObject object = createObject(key, i + 1);
                objects = objects.with(object);
                model.put(key, object);
            } else {
                objects = objects.without(key);
                model.remove(key);
            }
            if (i % 500 == 0) {
                assertMatchesModel(objects, model, random);
            }
        }
        assertMatchesModel(objects, model, random);
        for (String key : List.copyOf(model.keySet())) {
            objects = objects.without(key);
        }
        assertThat(objects.size()).isZero();
    }

    @Test
    void earlierVersionsAreImmutable() {
        SortedObjects before = SortedObjects.EMPTY;
        for (int i = 0; i < 200; i++) {
            before = before.with(createObject("/k/" + i, i + 1));
        }
        List<CachedObject> snapshot = toList(before);
        before.with(createObject("/k/new", 900)).without("/k/7").with(createObject("/k/8", 901));
        assertThat(toList(before)).isEqualTo(snapshot).hasSize(200);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 64, 65, 4096, 4097, 10_000})
    void bulkLoadsFromAList(int size) {
        TreeMap<String, CachedObject> model = new TreeMap<>();
        for (int i = 0; i < size; i++) {
            CachedObject object = createObject("/k/" + i, i + 1);
            model.put(object.key(), object);
        }
        assertMatchesModel(SortedObjects.of(List.copyOf(model.values())), model, new Random(1));
    }

    private static void assertMatchesModel(SortedObjects objects, TreeMap<String, CachedObject> model, Random random) {
        assertThat(objects.size()).isEqualTo(model.size());
        assertThat(toList(objects)).isEqualTo(List.copyOf(model.values()));
        for (int i = 0; i < 20; i++) {
            String key = "/registry/x/" + random.nextInt(3_000);
            assertThat(objects.get(key)).isSameAs(model.get(key));
            assertThat(objects.countBefore(key)).isEqualTo(model.headMap(key).size());
            List<CachedObject> tail = new ArrayList<>();
            objects.visitFrom(key, tail::add);
            assertThat(tail).isEqualTo(List.copyOf(model.tailMap(key).values()));
        }
    }

    private static List<CachedObject> toList(SortedObjects objects) {
        List<CachedObject> all = new ArrayList<>();
        objects.visitFrom("", all::add);
        return all;
    }

    private static CachedObject createObject(String key, long revision) {
        byte[] json = "{\"metadata\":{}}".getBytes(StandardCharsets.UTF_8);
        return CachedObject.of(new Entry(key, json, revision, revision));
    }
}
