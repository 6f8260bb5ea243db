package io.davit.apiserver.security;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Remembers for a while whom another authenticator has found by a token. Those who ask for the same token at once wait for one answer. */
public final class RememberedTokens implements Authenticator, AutoCloseable {

    private static final int MOST = 10_000;

    private final Authenticator asked;
    private final Duration known;
    private final Duration unknown;
    private final Clock clock;
    private final Map<Key, Answer> answers = new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Key, Answer> eldest) {
            return size() > MOST;
        }
    };

    /** Tokens themselves are not kept. */
    private record Key(String digest, List<String> audiences) {}

    private static final class Answer {
        private volatile Instant end = Instant.MIN;
        private volatile @Nullable Identity identity;
    }

    /**
     * @param known how long it remembers those who were found
     * @param unknown how long it remembers that nobody was
     */
    public RememberedTokens(Authenticator asked, Duration known, Duration unknown, Clock clock) {
        this.asked = asked;
        this.known = known;
        this.unknown = unknown;
        this.clock = clock;
    }

    @Override
    public boolean waits(Credentials shown) {
        return !shown.token().isEmpty() && !clock.instant().isBefore(answer(shown).end) && asked.waits(shown);
    }

    @Override
    public @Nullable Identity identify(Credentials shown) {
        if (shown.token().isEmpty()) {
            return null;
        }
        Answer answer = answer(shown);
        if (clock.instant().isBefore(answer.end)) {
            return answer.identity;
        }
        synchronized (answer) {
            if (!clock.instant().isBefore(answer.end)) {
                Identity found = asked.identify(shown);
                answer.identity = found;
                answer.end = clock.instant().plus(found == null ? unknown : known);
            }
            return answer.identity;
        }
    }

    @Override
    public void close() throws Exception {
        if (asked instanceof AutoCloseable open) {
            open.close();
        }
    }

    private Answer answer(Credentials shown) {
        ClientConnection connection = shown.connection();
        String digest = connection == null ? StaticTokens.digest(shown.token()) : connection.digest(shown.token());
        synchronized (answers) {
            return answers.computeIfAbsent(new Key(digest, shown.audiences()), key -> new Answer());
        }
    }
}
