package io.davit.repository.blobstore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.model.json.Json;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.Place.Stored;
import io.davit.repository.crypto.Key;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunReader;
import io.davit.repository.run.RunWriter;
import io.davit.repository.run.Verification;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What every place does. */
abstract class PlaceContract {

    /** An empty one. */
    abstract Place place();

    @Test
    void filesAreMadeOnce() {
        Place place = place();
        assertThat(place.create("runs/a-1", "one".getBytes(UTF_8))).isTrue();
        assertThat(place.create("runs/a-1", "two".getBytes(UTF_8))).isFalse();
        assertThat(place.read("runs/a-1")).asString(UTF_8).isEqualTo("one");
    }

    @Test
    void ofManyWritersOneWins() throws Exception {
        Place place = place();
        place.create("runs/other", new byte[1]);
        try (ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Boolean>> made = IntStream.range(0, 10)
                    .mapToObj(i -> writers.submit(() -> place.create("runs/a", ("content " + i).getBytes(UTF_8))))
                    .toList();
            int winners = 0;
            for (Future<Boolean> each : made) {
                winners += each.get() ? 1 : 0;
            }
            assertThat(winners).isEqualTo(1);
        }
    }

    @Test
    void partsAreReadAsFarAsTheyGo() {
        Place place = place();
        place.create("packs/a", "0123456789".getBytes(UTF_8));
        assertThat(place.read("packs/a", 3, 4)).asString(UTF_8).isEqualTo("3456");
        assertThat(place.read("packs/a", 8, 4)).asString(UTF_8).isEqualTo("89");
        assertThat(place.read("packs/a", 12, 4)).isEmpty();
    }

    @Test
    void listsByTheBeginningOfNames() {
        Place place = place();
        assertThat(place.list("")).isEmpty();
        place.create("runs/b-1", new byte[3]);
        place.create("runs/a-2", new byte[2]);
        place.create("runs/a-1", new byte[1]);
        place.create("packs/a-1", new byte[1]);
        assertThat(place.list("runs/a-")).containsExactly(new Stored("runs/a-1", 1), new Stored("runs/a-2", 2));
        assertThat(place.list("")).hasSize(4);
        assertThat(place.list("none/")).isEmpty();

        place.delete("runs/a-1");
        place.delete("runs/a-1");
        assertThat(place.list("runs/a-")).containsExactly(new Stored("runs/a-2", 2));
    }

    @Test
    void whatIsNotThereIsMissing() {
        Place place = place();
        place.create("runs/a", new byte[1]);
        assertThatThrownBy(() -> place.read("runs/b"))
                .isInstanceOfSatisfying(
                        RepositoryException.class, e -> assertThat(e.reason()).isEqualTo(Reason.Missing))
                .hasMessage(place + "/runs/b is missing");
        assertThatThrownBy(() -> place.read("packs/b", 0, 10)).isInstanceOf(RepositoryException.class);
    }

    @Test
    void keepsARepository() {
        Key key = Key.of(Key.random());
        Instant[] now = {Instant.parse("2026-12-21T01:00:00Z")};
        byte[] large = new byte[5 << 20];
        new Random(5).nextBytes(large);
        RunId monday = new RunId("shop/nightly", "monday");
        RunId tuesday = new RunId("shop/nightly", "tuesday");
        Repository repository = Repository.open(place(), key, () -> now[0]);
        for (RunId id : List.of(monday, tuesday)) {
            try (RunWriter writer = repository.begin(id)) {
                writer.add("large", large);
                writer.add("small", id.name().getBytes(UTF_8));
                writer.commit(Json.object());
            }
        }
        repository.add(tuesday, new Verification(now[0], true, 2, "equal"));
        repository.delete(monday);
        repository.collectGarbage();
        now[0] = now[0].plus(Duration.ofDays(1));
        repository.collectGarbage();

        assertThat(repository.runs()).singleElement().satisfies(run -> {
            assertThat(run.isVerified()).isTrue();
            assertThat(run.storedBytes()).isLessThan(10_000);
        });
        try (RunReader reader = repository.read(tuesday)) {
            assertThat(reader.entries().map(reader::read)).containsExactly(large, "tuesday".getBytes(UTF_8));
        }
    }
}
