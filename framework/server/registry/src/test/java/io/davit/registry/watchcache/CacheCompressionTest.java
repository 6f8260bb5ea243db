package io.davit.registry.watchcache;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.storage.Entry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CacheCompressionTest {

    private static final int TEXT = 2_000;
    private static final int MANY = (int) (CacheCompression.THRESHOLD / TEXT) + 1_000;

    private final CacheCompression compression = new CacheCompression();

    @Test
    void largeCachesCompressAndAllThreadsReadTheSameBytes() {
        List<CachedObject> kept = fill();

        assertThat(isCompressed(kept.getFirst())).isFalse();
        assertThat(isCompressed(kept.getLast())).isTrue();
        assertThat(IntStream.range(0, MANY).parallel().boxed())
                .allSatisfy(
                        i -> assertThat(kept.get(i).json()).isEqualTo(object(i).json()));
        assertThat(kept.getLast().size()).isEqualTo(kept.getLast().json().length);
        assertThat(kept.getLast().labels()).containsEntry("n", Integer.toString(MANY - 1));
    }

    @Test
    void aCacheThatHasShrunkCompressesNoMore() {
        List<CachedObject> kept = fill();

        kept.subList(0, MANY - 1).forEach(compression::remove);

        assertThat(isCompressed(compression.add(object(0)))).isFalse();
        assertThat(kept.getLast().json()).isEqualTo(object(MANY - 1).json());
    }

    @Test
    void aFewHugeObjectsAreEnoughToLearnFrom() {
        CachedObject last = object(0);
        for (int i = 0; i < 60; i++) {
            last = compression.add(object(i, 1_000_000));
        }

        assertThat(isCompressed(last)).isTrue();
        assertThat(last.json()).isEqualTo(object(59, 1_000_000).json());
    }

    private List<CachedObject> fill() {
        List<CachedObject> kept = new ArrayList<>();
        IntStream.range(0, MANY).forEach(i -> kept.add(compression.add(object(i))));
        return kept;
    }

    /** Only a compressed object makes its bytes anew for each call. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isCompressed(CachedObject object) {
        byte[] first = object.json();
        return first != object.json();
    }

    private static CachedObject object(int number) {
        return object(number, TEXT);
    }

    private static CachedObject object(int number, int length) {
        String json = """
                {"apiVersion":"v1","kind":"Note","metadata":{"labels":{"n":"%d"}},"text":"%s"}""".formatted(number, "%09d ".formatted(number).repeat(length / 10));
        return CachedObject.of(new Entry("/" + number, json.getBytes(StandardCharsets.UTF_8), 1, number + 1));
    }
}
