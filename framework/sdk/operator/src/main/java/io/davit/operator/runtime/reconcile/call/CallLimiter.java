package io.davit.operator.runtime.reconcile.call;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.reconcile.component.Component;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits the calls in flight of each of an operator's methods. Nothing blocks: a resource that must wait is enqueued
 * when a slot has been reserved for it.
 *
 * <p>Changes go before resyncs, and namespaces take turns. The last fifth of the slots is only for namespaces that
 * have none, so that the hung calls of one tenant do not stop the others.
 *
 * <p>A semaphore inside the call would use up its timeout, and would record the intent for a call that has not begun.
 */
public final class CallLimiter implements Component {
    private static final int RESERVED_SHARE = 5;

    /** Why a call is due, in the order in which waiting calls start. */
    public enum Priority {
        CHANGE,
        RESYNC
    }

    /** The permission for one call, which must be released exactly once. */
    public interface Slot {
        void release();
    }

    private final int limit;
    private final BiConsumer<Key, String> enqueue;
    private final Map<String, Pool> pools = new HashMap<>();

    /** The requests that wait, or whose slot is reserved and has not been taken. */
    private final Map<Key, List<Request>> requests = new HashMap<>();

    /** @param enqueue receives the resource to enqueue and the reason */
    public CallLimiter(int limit, BiConsumer<Key, String> enqueue) {
        this.limit = limit;
        this.enqueue = enqueue;
    }

    /**
     * Returns a slot, or else keeps the resource's place in the queue.
     *
     * @param pool the name under which the call counts
     */
    public synchronized Optional<Slot> tryAcquire(String pool, String method, Key resource, Priority priority) {
        Request request = findOrAdd(pools.computeIfAbsent(pool, any -> new Pool()), method, resource, priority);
        request.renewed = true;
        if (!request.granted) {
            // No earlier request is overtaken, because each is granted as soon as the pool admits it.
            if (!request.pool.admits(request.namespace())) {
                request.pool.queue(request, priority);
                return Optional.empty();
            }
            request.pool.grant(request);
        }
        remove(resource, request::equals);
        return Optional.of(() -> cancel(() -> List.of(request)));
    }

    /** Withdraws the requests that a reconciliation has not repeated, because their calls are no longer due. */
    public void onReconciled(Key resource) {
        cancel(() -> {
            List<Request> obsolete = remove(resource, request -> !request.renewed);
            requests.getOrDefault(resource, List.of()).forEach(request -> request.renewed = false);
            return obsolete;
        });
    }

    @Override
    public void forget(Key resource) {
        withdraw(resource);
    }

    /** Withdraws the requests of a resource that is not going to be reconciled. */
    public void withdraw(Key resource) {
        cancel(() -> remove(resource, any -> true));
    }

    /** Returns the number of calls that are due and have not started. */
    public synchronized int waitingCount() {
        return requests.values().stream().mapToInt(List::size).sum();
    }

    private Request findOrAdd(Pool pool, String method, Key resource, Priority priority) {
        List<Request> own = requests.computeIfAbsent(resource, any -> new ArrayList<>(1));
        for (Request request : own) {
            if (request.pool.equals(pool) && request.method.equals(method)) {
                return request;
            }
        }
        own.add(new Request(pool, method, resource, priority));
        return own.getLast();
    }

    private List<Request> remove(Key resource, Predicate<Request> filter) {
        List<Request> own = requests.get(resource);
        if (own == null) {
            return List.of();
        }
        List<Request> removed = own.stream().filter(filter).toList();
        own.removeAll(removed);
        if (own.isEmpty()) {
            requests.remove(resource);
        }
        return removed;
    }

    /** Passes the slots of these requests on. The next resources are enqueued outside the lock. */
    private void cancel(Supplier<List<Request>> cancelled) {
        List<Request> next = new ArrayList<>();
        synchronized (this) {
            List<Request> ended = cancelled.get();
            ended.forEach(request -> request.pool.cancel(request));
            ended.forEach(request -> next.addAll(request.pool.grantWaiting()));
        }
        next.forEach(request -> enqueue.accept(request.resource, "it is the turn of " + request.method));
    }

    private static final class Request {
        final Pool pool;
        final String method;
        final Key resource;
        Priority priority;
        boolean granted;
        boolean renewed;

        Request(Pool pool, String method, Key resource, Priority priority) {
            this.pool = pool;
            this.method = method;
            this.resource = resource;
            this.priority = priority;
        }

        String namespace() {
            return Objects.requireNonNullElse(resource.namespace(), "");
        }
    }

    /** The slots of one method, and the requests that wait for them. */
    private final class Pool {
        private final Map<Priority, SequencedMap<String, SequencedSet<Request>>> queues = new EnumMap<>(Priority.class);
        private final Map<String, Integer> usedByNamespace = new HashMap<>();
        private int used;

        boolean admits(String namespace) {
            boolean mayUseReserve = namespace.isEmpty() || !usedByNamespace.containsKey(namespace);
            return used < (mayUseReserve ? limit : limit - limit / RESERVED_SHARE);
        }

        /** A request keeps its place unless its priority has changed. */
        void queue(Request request, Priority priority) {
            if (request.priority != priority) {
                dequeue(request);
                request.priority = priority;
            }
            queueOf(priority)
                    .computeIfAbsent(request.namespace(), any -> new LinkedHashSet<>())
                    .add(request);
        }

        void grant(Request request) {
            dequeue(request);
            request.granted = true;
            used++;
            usedByNamespace.merge(request.namespace(), 1, Integer::sum);
            // The namespace has had its turn.
            if (queueOf(request.priority).get(request.namespace()) instanceof SequencedSet<Request> rest) {
                queueOf(request.priority).putLast(request.namespace(), rest);
            }
        }

        void cancel(Request request) {
            if (request.granted) {
                used--;
                usedByNamespace.computeIfPresent(request.namespace(), (any, count) -> count == 1 ? null : count - 1);
            } else {
                dequeue(request);
            }
        }

        List<Request> grantWaiting() {
            List<Request> granted = new ArrayList<>();
            while (findNext() instanceof Request next) {
                grant(next);
                granted.add(next);
            }
            return granted;
        }

        private @Nullable Request findNext() {
            if (used < limit) {
                for (var queue : queues.values()) {
                    for (var waiting : queue.entrySet()) {
                        if (admits(waiting.getKey())) {
                            return waiting.getValue().getFirst();
                        }
                    }
                }
            }
            return null;
        }

        private void dequeue(Request request) {
            queueOf(request.priority).computeIfPresent(request.namespace(), (any, waiting) -> {
                waiting.remove(request);
                return waiting.isEmpty() ? null : waiting;
            });
        }

        private SequencedMap<String, SequencedSet<Request>> queueOf(Priority priority) {
            return queues.computeIfAbsent(priority, any -> new LinkedHashMap<>());
        }
    }
}
