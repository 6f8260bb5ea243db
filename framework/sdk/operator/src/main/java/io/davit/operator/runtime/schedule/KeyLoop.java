package io.davit.operator.runtime.schedule;

import io.davit.operator.runtime.metrics.QueueMeters;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Runs a task for each key that was woken: several keys at the same time, one key never twice at once, and only once for all its wake-ups so far. */
public final class KeyLoop<K> implements QueueMeters.Queue {

    private final String name;
    private final Turns turns;
    private final QueueMeters meters;
    private final Consumer<K> work;

    /** Keys that wait for their turn, and whether they belong to the backlog. */
    private final Map<K, Boolean> waiting = new HashMap<>();

    /** Since when each key is worked on. */
    private final Map<K, Long> running = new HashMap<>();

    private final Set<K> again = new HashSet<>();

    /** @param name distinct among those that share the turns */
    public KeyLoop(String name, Turns turns, QueueMeters meters, Consumer<K> work) {
        this.name = name;
        this.turns = turns;
        this.meters = meters;
        this.work = work;
        meters.show(this);
    }

    /** Has the work done for the key, before that of the backlog. */
    public void wake(K key) {
        add(key, false);
    }

    /** Has the work done for the key after everything that is woken. */
    public void addToBacklog(K key) {
        add(key, true);
    }

    /** Whether no key is being worked on or waits. */
    public synchronized boolean isQuiet() {
        return waiting.isEmpty() && running.isEmpty();
    }

    @Override
    public synchronized int waiting() {
        return waiting.size();
    }

    @Override
    public synchronized long[] running() {
        return running.values().stream().mapToLong(Long::longValue).toArray();
    }

    private synchronized void add(K key, boolean backlog) {
        if (running.containsKey(key)) {
            again.add(key);
            return;
        }
        Boolean before = waiting.putIfAbsent(key, backlog);
        if (before == null) {
            meters.added();
            long added = System.nanoTime();
            turns.add(name, key, backlog, () -> run(key, added));
        } else if (before && !backlog) {
            waiting.put(key, false);
            turns.hurry(name, key);
        }
    }

    private void run(K key, long added) {
        long began = System.nanoTime();
        synchronized (this) {
            waiting.remove(key);
            running.put(key, began);
        }
        meters.waited(began - added);
        try {
            work.accept(key);
        } finally {
            meters.worked(System.nanoTime() - began);
            finish(key);
        }
    }

    private synchronized void finish(K key) {
        running.remove(key);
        if (again.remove(key)) {
            wake(key);
        }
    }
}
