package io.davit.etcd.drill;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** The only writer of a cluster. It keeps its own record of each state. */
final class Writer {

    /** Holds the revision of the last write, so that a repeated request has no effect. */
    private static final String SEQUENCE_KEY = "sequence";

    /** A state that the cluster entered between two times. */
    record State(long revision, Map<String, String> values, Instant notBefore, Instant notAfter) {}

    private final Gateway gateway;
    private final Random random;
    private final List<State> states = new CopyOnWriteArrayList<>();
    private volatile boolean stopped;

    Writer(Gateway gateway, long seed) {
        this.gateway = gateway;
        this.random = new Random(seed);
    }

    List<State> states() {
        return List.copyOf(states);
    }

    /** Continues from the state of a new or restored cluster. */
    void resumeFrom(State state) {
        states.add(state);
        stopped = false;
    }

    void stop() {
        stopped = true;
    }

    void writeUntilStopped() throws InterruptedException {
        while (!stopped) {
            write();
            Thread.sleep(random.nextInt(12) == 0 ? 1500 : random.nextInt(60));
        }
    }

    void write() throws InterruptedException {
        State before = states.getLast();
        long revision = before.revision() + 1;
        Map<String, String> values = new TreeMap<>(before.values());
        String key = "key-" + random.nextInt(200);
        String operation;
        if (random.nextInt(4) == 0) {
            values.remove(key);
            operation = "{\"requestDeleteRange\": {\"key\": \"%s\"}}".formatted(Gateway.encode(key));
        } else {
            operation = put(values, key, "value " + revision);
        }
        String guard = values.containsKey(SEQUENCE_KEY)
                ? "\"target\": \"VALUE\", \"value\": \"%s\"".formatted(Gateway.encode(values.get(SEQUENCE_KEY)))
                : "\"target\": \"VERSION\", \"version\": 0";
        String transaction = "{\"compare\": [{\"key\": \"%s\", %s}], \"success\": [%s, %s]}"
                .formatted(
                        Gateway.encode(SEQUENCE_KEY),
                        guard,
                        operation,
                        put(values, SEQUENCE_KEY, Long.toString(revision)));
        Instant sent = Instant.now();
        while (true) {
            try {
                gateway.call("txn", transaction);
                states.add(new State(revision, values, sent, Instant.now()));
                return;
            } catch (IOException e) {
                Thread.sleep(100);
            }
        }
    }

    private static String put(Map<String, String> values, String key, String value) {
        values.put(key, value);
        return "{\"requestPut\": {\"key\": \"%s\", \"value\": \"%s\"}}"
                .formatted(Gateway.encode(key), Gateway.encode(value));
    }
}
