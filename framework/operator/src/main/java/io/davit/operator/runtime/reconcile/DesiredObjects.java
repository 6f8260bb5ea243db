package io.davit.operator.runtime.reconcile;

import io.davit.operator.plan.Input;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.ObservedMeta;
import io.davit.operator.runtime.apply.Applied;
import io.davit.operator.runtime.apply.Part;
import io.davit.operator.runtime.apply.UnusableResult;
import io.davit.operator.runtime.explain.Explanation.Action;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.davit.operator.runtime.status.Readiness;
import io.davit.operator.runtime.watch.Key;
import io.davit.operator.runtime.watch.Watched;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The objects that {@code @Desired} methods return in one reconcile: applied one by one, and at the end pruned of those not returned. */
final class DesiredObjects<P extends HasMetadata> {

    private final OperatorParts<P> operator;
    private final Key resource;
    private final List<Action> actions;
    private final Map<Step, List<HasMetadata>> kept = new LinkedHashMap<>();

    DesiredObjects(OperatorParts<P> operator, Key resource, List<Action> actions) {
        this.operator = operator;
        this.resource = resource;
        this.actions = actions;
    }

    /**
     * Calls the method and brings what it returns to the server.
     *
     * <p>A method that takes its own last result is called again after a change of it: only now can it say when, for instance, what it has just
     * made is to be renewed.
     */
    List<HasMetadata> apply(Step step, P complete, Object[] arguments) throws Exception {
        int writes = actions.size();
        List<HasMetadata> made = applyOnce(step, complete, arguments);
        return step.takesPrevious() && actions.size() > writes
                ? applyOnce(step, complete, Arguments.withPrevious(step, arguments, made))
                : made;
    }

    private List<HasMetadata> applyOnce(Step step, P complete, Object[] arguments) throws Exception {
        String method = operator.methods().describe(step);
        Part part = Part.of(operator.plan(), step);
        IdentityHashMap<HasMetadata, Integer> shared = shared(step, arguments);
        Object returned = operator.methods().call(step, arguments);
        if (returned == null) {
            throw returnedNull(method);
        }
        shared.forEach((object, hash) -> refuseChanged(object, hash, method));
        List<HasMetadata> result = new ArrayList<>();
        Set<Key> names = new HashSet<>();
        for (Object each : each(returned)) {
            if (!(each instanceof HasMetadata object)) {
                throw returnedNull(method);
            }
            Key name = part.keyOf(object, complete);
            if (!names.add(name)) {
                throw new UnusableResult("%s returned two objects named %s; give them names".formatted(method, name));
            }
            result.add(
                    shared.containsKey(object)
                            ? object
                            : applied(
                                    step,
                                    part,
                                    object,
                                    complete,
                                    step.takesPrevious() ? List.copyOf(shared.keySet()) : null,
                                    method));
        }
        kept.put(step, result);
        return result;
    }

    @SuppressWarnings("unchecked")
    private <T extends HasMetadata> T applied(
            Step step, Part part, T object, P complete, @Nullable List<HasMetadata> decidedFrom, String method) {
        if (object.getMetadata() instanceof ObservedMeta) {
            throw new UnusableResult(
                    "%s returned %s, which others made; return a new object".formatted(method, Kind.describe(object)));
        }
        Watched<T> watched = operator.own().of((Class<T>) object.getClass());
        Applied<T> applied = operator.applier().apply(object, complete, part, (List<T>) decidedFrom, method, watched);
        if (applied.outcome() != Applied.Outcome.UNCHANGED) {
            String verb = applied.outcome() == Applied.Outcome.CREATED ? "created" : "changed";
            actions.add(new Action(step.name(), verb, Kind.describe(applied.object()), applied.fields()));
        }
        return applied.object();
    }

    /** Deletes, in reverse order, what methods that returned no longer name, and what earlier releases made. */
    void prune(P complete, Problems problems) {
        List<Step> steps = operator.plan().steps(Role.DESIRED).toList().reversed();
        for (Step step : steps) {
            List<HasMetadata> wanted = kept.get(step);
            if (wanted != null && !step.desired().keep()) {
                Set<Key> names = new HashSet<>(wanted.stream().map(Key::of).toList());
                operator.own().of(resource, step).stream()
                        .filter(object -> !names.contains(Key.of(object)))
                        .forEach(object -> delete(step.name(), object, problems));
            }
        }
        operator.own()
                .all(resource)
                .filter(object -> steps.stream().noneMatch(step -> makes(step, object)))
                .forEach(object -> delete("retired", object, problems));
    }

    private boolean makes(Step step, HasMetadata object) {
        return step.gives().type() == object.getClass()
                && step.desired().value().equals(operator.marks().partOf(object));
    }

    private void delete(String method, HasMetadata object, Problems problems) {
        if (object.getMetadata().getDeletionTimestamp() != null) {
            return;
        }
        try {
            operator.applier().delete(object, operator.own().of(object.getClass()));
            actions.add(new Action(method, "deleted", Kind.describe(object), List.of()));
        } catch (KubernetesClientException e) {
            problems.thrown(method, e);
        }
    }

    /** What the resource's readiness waits for. */
    List<Problem> unready() {
        List<Problem> unready = new ArrayList<>();
        kept.forEach((step, objects) -> {
            objects.forEach(
                    object -> UnreadableObjects.problem(step.name(), object).ifPresent(unready::add));
            if (step.desired().awaited()) {
                for (HasMetadata object : objects) {
                    Optional<String> missing = Readiness.missing(object);
                    missing.ifPresent(what -> unready.add(new Problem(
                            step.name(), Severity.WAITING, "Progressing", Kind.describe(object) + ": " + what)));
                }
            }
        });
        return unready;
    }

    /** The method's own objects that it is given, with hashes that tell whether it changes them. */
    private static IdentityHashMap<HasMetadata, Integer> shared(Step step, Object[] arguments) {
        IdentityHashMap<HasMetadata, Integer> shared = new IdentityHashMap<>();
        for (int i = 0; i < arguments.length; i++) {
            if (step.inputs().get(i) instanceof Input.Previous) {
                for (Object each : each(arguments[i])) {
                    shared.put((HasMetadata) each, each.hashCode());
                }
            }
        }
        return shared;
    }

    /** Changed by a method, a shared object is no longer what the server has: it is read again. */
    private void refuseChanged(HasMetadata object, int hash, String method) {
        if (object.hashCode() != hash) {
            reload(object);
            throw new UnusableResult("%s changed %s, which is shared; change a copy: %s.edit()"
                    .formatted(method, Kind.describe(object), object.getKind().toLowerCase(Locale.ROOT)));
        }
    }

    private <T extends HasMetadata> void reload(T object) {
        Kind<T> kind = Kind.of(object);
        Key key = Key.of(object);
        operator.api()
                .get(kind, key.namespace(), key.name())
                .map(found -> operator.api().observed(found, operator.plan().name()))
                .ifPresent(found -> operator.own().of(kind.type()).write(key, () -> found));
    }

    private static List<?> each(Object returned) {
        return switch (returned) {
            case List<?> list -> list;
            case Optional<?> optional -> optional.stream().toList();
            default -> List.of(returned);
        };
    }

    static UnusableResult returnedNull(String method) {
        return new UnusableResult(method + " returned null; return an Optional");
    }
}
