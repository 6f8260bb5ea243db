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
    private static final int OBJECT_COUNT = (int) (CacheCompression.THRESHOLD / TEXT_LENGTH) + 1_000;

    private final CacheCompression compression = new CacheCompression();

    @Test
    void largeCachesCompressAndAllThreadsReadTheSameBytes() {
        List<CachedObject> retained = fill();

        assertThat(isCompressed(retained.getFirst())).isFalse();
        assertThat(isCompressed(retained.getLast())).isTrue();
        assertThat(IntStream.range(0, OBJECT_COUNT).parallel().boxed())
                .allSatisfy(i ->
                        assertThat(retained.get(i).json()).isEqualTo(object(i).json()));
        assertThat(retained.getLast().size()).isEqualTo(retained.getLast().json().length);
        assertThat(retained.getLast().labels()).containsEntry("n", Integer.toString(OBJECT_COUNT - 1));
    }

    @Test
    void stopsCompressingWhenTheCacheShrinks() {
        List<CachedObject> retained = fill();

        retained.subList(0, OBJECT_COUNT - 1).forEach(compression::untrack);

        assertThat(isCompressed(compression.trackAndCompress(object(0)))).isFalse();
        assertThat(retained.getLast().json()).isEqualTo(object(OBJECT_COUNT - 1).json());
    }

    @Test
    void trainsOnAFewHugeObjects() {
        CachedObject last = object(0);
        for (int i = 0; i < 60; i++) {
            last = compression.trackAndCompress(object(i, 1_000_000));
        }

        assertThat(isCompressed(last)).isTrue();
        assertThat(last.json()).isEqualTo(object(59, 1_000_000).json());
    }

    private List<CachedObject> fill() {
        List<CachedObject> retained = new ArrayList<>();
        IntStream.range(0, OBJECT_COUNT).forEach(i -> retained.add(compression.trackAndCompress(object(i))));
        return retained;
    }

    /** Only a compressed object makes its bytes anew for each call. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isCompressed(CachedObject object) {
        byte[] first = object.json();
        return first != object.json();
    }

    private static CachedObject object(int number) {
        return object(number, TEXT_LENGTH);
    }

    private static CachedObject object(int number, int length) {
        String json = """
                {"apiVersion":"v1","kind":"Note","metadata":{"labels":{"n":"%d"}},"text":"%s"}""".formatted(number, "%09d ".formatted(number).repeat(length / 10));
        return CachedObject.of(new Entry("/" + number, json.getBytes(StandardCharsets.UTF_8), 1, number + 1));
    }
}
