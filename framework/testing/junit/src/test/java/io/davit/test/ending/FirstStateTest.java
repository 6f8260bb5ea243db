package io.davit.test.ending;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class FirstStateTest {

    static final class StatefulFake {

        final Set<String> guests = new TreeSet<>(Set.of("ann"));
        final Map<String, List<String>> mail = new HashMap<>(Map.of("ann", new ArrayList<>()));
        final AtomicInteger calls = new AtomicInteger(1);
        final List<String> rooms = List.of("red");
        final StatefulFake itself = this;
        int sent;
    }

    @Test
    void restoresTheInitialState() {
        StatefulFake office = new StatefulFake();
        FirstState first = new FirstState(List.of(office));
        for (int run = 0; run < 2; run++) {
            office.guests.add("bob");
            Objects.requireNonNull(office.mail.get("ann")).add("hello");
            office.mail.put("bob", List.of());
            office.calls.incrementAndGet();
            office.sent++;

            first.restore();

            assertThat(office.guests).containsExactly("ann");
            assertThat(office.mail).containsExactly(Map.entry("ann", List.of()));
            assertThat(office.calls).hasValue(1);
            assertThat(office.sent).isZero();
        }
    }
}
