package io.davit.apiserver.webhook;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Answers of another server that hold for a while. Of too many, those are forgotten that nobody has asked for lately. */
public final class KnownAnswers<V> {

    private final Clock clock;
    private final Map<String, Answer<V>> answers;

    private record Answer<V>(V value, Instant end) {}

    /** @param most how many are remembered */
    public KnownAnswers(int most, Clock clock) {
        this.clock = clock;
        this.answers = new LinkedHashMap<>(16, 0.75f, true) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<String, Answer<V>> eldest) {
                return size() > most;
            }
        };
    }

    /** Null when there is none that still holds. */
    public synchronized @Nullable V get(String question) {
        Answer<V> answer = answers.get(question);
        if (answer == null) {
            return null;
        }
        if (clock.instant().isBefore(answer.end())) {
            return answer.value();
        }
        answers.remove(question);
        return null;
    }

    /** @param time how long it holds; not at all when it is zero */
    public synchronized void put(String question, V value, Duration time) {
        if (time.isPositive()) {
            answers.put(question, new Answer<>(value, clock.instant().plus(time)));
        }
    }
}
