package io.davit.operator.runtime.reconcile;

import io.davit.operator.Events;
import io.davit.operator.Now;
import io.davit.operator.Progress;
import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.CustomResource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Caches the results of {@code @External} methods, so that they are called only when an argument changes or the resync
 * interval elapses.
 */
final class ExternalResults {

    /**
     * @param given the significant parts of the arguments
     * @param value the result
     */
    record Call(List<Object> given, @Nullable Object value, Instant at) {}

    private final Map<Key, Map<String, Call>> calls = new ConcurrentHashMap<>();

    Optional<Call> last(Key resource, String method) {
        return Optional.ofNullable(calls.getOrDefault(resource, Map.of()).get(method));
    }

    void add(Key resource, String method, Call call) {
        calls.computeIfAbsent(resource, any -> new ConcurrentHashMap<>()).put(method, call);
    }

    /** Makes the resource's methods due, but keeps their results. */
    void expire(Key resource) {
        Map<String, Call> made = calls.get(resource);
        if (made != null) {
            made.replaceAll((method, call) -> new Call(call.given(), call.value(), Instant.EPOCH));
        }
    }

    void forget(Key resource) {
        calls.remove(resource);
    }

    /**
     * Returns the significant parts of the arguments: the resource's spec, labels and annotations, and other objects in
     * full. The time is ignored.
     */
    static List<Object> given(Object[] arguments) {
        List<Object> given = new ArrayList<>();
        if (arguments[0] instanceof CustomResource<?, ?> resource) {
            resource(resource, given);
        } else {
            add(arguments[0], given);
        }
        Stream.of(arguments).skip(1).forEach(argument -> add(argument, given));
        return given;
    }

    private static void add(Object argument, List<Object> given) {
        switch (argument) {
            case Now ignored -> {}
            case Events ignored -> {}
            case Progress<?> ignored -> {}
            case Optional<?> optional -> {
                given.add(optional.isPresent());
                optional.ifPresent(each -> add(each, given));
            }
            case List<?> list -> {
                given.add(list.size());
                list.forEach(each -> add(each, given));
            }
            case HasMetadata object -> {
                given.add(object.getMetadata().getUid());
                given.add(object.getMetadata().getResourceVersion());
            }
            default -> given.add(argument);
        }
    }

    private static void resource(CustomResource<?, ?> resource, List<Object> given) {
        ObjectMeta meta = resource.getMetadata();
        given.add(meta.getUid());
        given.add(Objects.requireNonNullElse(meta.getLabels(), Map.of()));
        given.add(Objects.requireNonNullElse(meta.getAnnotations(), Map.of()));
        if (resource.getSpec() != null) {
            given.add(resource.getSpec());
        }
    }
}
