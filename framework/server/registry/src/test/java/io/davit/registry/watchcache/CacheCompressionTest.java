package io.davit.registry.watchcache;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.storage.Entry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CacheCompressionTest {

    private static final int TEXT_LENGTH = 2_000;
    private static final int OBJECT_COUNT = (int) (CacheCompression.THRESHOLD_BYTES / TEXT_LENGTH) + 1_000;

    private final CacheCompression compression = new CacheCompression();

    @Test
    void compressesAboveThresholdAndDecompressesConcurrently() {
        List<CachedObject> retained = fillPastThreshold();

        assertThat(isCompressed(retained.getFirst())).isFalse();
        assertThat(isCompressed(retained.getLast())).isTrue();
        assertThat(IntStream.range(0, OBJECT_COUNT).parallel().boxed())
                .allSatisfy(i -> assertThat(retained.get(i).json())
                        .isEqualTo(createObject(i).json()));
        assertThat(retained.getLast().size()).isEqualTo(retained.getLast().json().length);
        assertThat(retained.getLast().labels()).containsEntry("n", Integer.toString(OBJECT_COUNT - 1));
    }

    @Test
    void stopsCompressingWhenTheCacheShrinks() {
        List<CachedObject> retained = fillPastThreshold();

        retained.subList(0, OBJECT_COUNT - 1).forEach(compression::untrack);

        assertThat(isCompressed(compression.trackAndCompress(createObject(0)))).isFalse();
        assertThat(retained.getLast().json())
                .isEqualTo(createObject(OBJECT_COUNT - 1).json());
    }

    @Test
    void trainsDictionaryOnFewLargeObjects() {
        CachedObject last = createObject(0);
        for (int i = 0; i < 60; i++) {
            last = compression.trackAndCompress(createObject(i, 1_000_000));
        }

        assertThat(isCompressed(last)).isTrue();
        assertThat(last.json()).isEqualTo(createObject(59, 1_000_000).json());
    }

    private List<CachedObject> fillPastThreshold() {
        List<CachedObject> retained = new ArrayList<>();
        IntStream.range(0, OBJECT_COUNT).forEach(i -> retained.add(compression.trackAndCompress(createObject(i))));
        return retained;
    }

    /** Only a compressed object returns a new byte array for each call. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isCompressed(CachedObject object) {
        byte[] first = object.json();
        return first != object.json();
    }

    private static CachedObject createObject(int number) {
        return createObject(number, TEXT_LENGTH);
    }

    private static CachedObject createObject(int number, int length) {
        String json = """
                {"apiVersion":"v1","kind":"Note","metadata":{"labels":{"n":"%d"}},"text":"%s"}""".formatted(number, "%09d ".formatted(number).repeat(length / 10));
        return CachedObject.of(new Entry("/" + number, json.getBytes(StandardCharsets.UTF_8), 1, number + 1));
    }
}
