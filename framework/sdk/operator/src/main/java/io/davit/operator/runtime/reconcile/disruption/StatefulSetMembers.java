package io.davit.operator.runtime.reconcile.disruption;

import io.davit.operator.Desired;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.DeepCopy;
import io.davit.operator.runtime.apply.Applier;
import io.davit.operator.runtime.apply.ApplyForecast;
import io.davit.operator.runtime.apply.DesiredObject;
import io.davit.operator.runtime.apply.InvalidResultException;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.reconcile.dependent.ChangeExecutor;
import io.davit.operator.runtime.reconcile.dependent.ChangePlanner;
import io.davit.operator.runtime.reconcile.dependent.DependentCaches;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.StepOutcome;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSetUpdateStrategy;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Members that are the pods of StatefulSets. The strategy {@code OnDelete} leaves their restarts to the procedure, which
 * also changes {@code replicas}. Kubernetes recreates a missing pod, even while the operator is down.
 */
public record StatefulSetMembers(
        ChangePlanner planner,
        ChangeExecutor executor,
        Applier applier,
        DependentCaches dependents,
        InformerCache<Pod> pods,
        MemberClient client)
        implements MemberForm {
    /** Selects the pods of all StatefulSets. A label of the operator's own would restart the existing pods. */
    public static final String POD_SELECTOR = "statefulset.kubernetes.io/pod-name";

    private static final Pattern POD_NAME = Pattern.compile("(.+)-(0|[1-9]\\d{0,2})");

    /** Returns the key of the StatefulSet to which a pod of this name would belong. */
    public static Optional<Key> setOf(Key pod) {
        Matcher name = POD_NAME.matcher(pod.name());
        return name.matches() ? Optional.of(new Key(pod.namespace(), name.group(1))) : Optional.empty();
    }

    static int ordinalOf(Key pod) {
        return Integer.parseInt(pod.name().substring(pod.name().lastIndexOf('-') + 1));
    }

    /** Returns the number of replicas that the roster has for a StatefulSet. */
    static int size(Roster roster, String group, Key set, boolean withRemoved) {
        return roster.keysOf(group)
                .filter(pod -> setOf(pod).equals(Optional.of(set)))
                .filter(pod -> withRemoved || roster.phaseOf(new Member.Id(group, pod)) != Roster.Phase.REMOVED)
                .mapToInt(pod -> ordinalOf(pod) + 1)
                .max()
                .orElse(0);
    }

    @Override
    public HasMetadata stamp(DesiredObject<?> desired) {
        return desired.object();
    }

    @Override
    public StepOutcome apply(Arguments arguments, Collection<DesiredMembers.Item> items, Roster roster) {
        String group = RosterAnnotation.groupOf(arguments.step());
        return executor.execute(
                arguments,
                items.stream()
                        .map(DesiredMembers.Item::desired)
                        .map(each ->
                                planner.plan(each.isPreviousResult() ? each : withoutDisruption(each, group, roster)))
                        .toList());
    }

    @Override
    public ApplyForecast forecast(Step step, DesiredObject<?> desired) {
        if (desired.isPreviousResult()) {
            return applier.forecast(desired);
        }
        ApplyForecast forecast =
                applier.forecast(withoutDisruption(desired, RosterAnnotation.groupOf(step), Roster.EMPTY));
        int current = ((StatefulSet) forecast.object()).getSpec().getReplicas();
        int replicas = ((StatefulSet) desired.object()).getSpec().getReplicas();
        if (replicas < current) {
            return new ApplyForecast(ApplyForecast.Effect.DISRUPTS, forecast.object());
        }
        return replicas > current && forecast.effect() == ApplyForecast.Effect.NONE
                ? new ApplyForecast(ApplyForecast.Effect.CHANGES, forecast.object())
                : forecast;
    }

    @Override
    public MemberGroup read(Query query) {
        return new StatefulSetGroup(query, dependents, pods, applier, client);
    }

    private DesiredObject<?> withoutDisruption(DesiredObject<?> object, String group, Roster roster) {
        StatefulSet live = (StatefulSet) object.cache().get(object.key()).orElse(null);
        StatefulSet set = DeepCopy.copy(client.api(), (StatefulSet) object.object());
        StatefulSetSpec spec = requireGuardable(set.getSpec(), object.methodName());
        spec.setUpdateStrategy(new StatefulSetUpdateStrategy(null, "OnDelete"));
        if (spec.getPodManagementPolicy() == null) {
            // With OrderedReady, one unready pod would block the repair of those after it.
            spec.setPodManagementPolicy(
                    live == null ? "Parallel" : live.getSpec().getPodManagementPolicy());
        }
        int current = live == null
                ? size(roster, group, object.key(), false)
                : live.getSpec().getReplicas();
        if (current > 0 || !roster.isBootstrapping(group)) {
            spec.setReplicas(current);
        }
        boolean keepsPods = live != null && live.getSpec().getSelector().equals(spec.getSelector());
        return object.basedOn(live, set)
                .withRecreation(object.settings().recreate() && keepsPods, Desired.Cascade.ORPHAN);
    }

    private static StatefulSetSpec requireGuardable(@Nullable StatefulSetSpec spec, String method) {
        if (spec == null
                || spec.getReplicas() == null
                || spec.getReplicas() < 0
                || spec.getReplicas() > Roster.MAX_MEMBERS) {
            throw new InvalidResultException(
                    "%s has a guard, so it must set replicas, to at most %d; point an autoscaler at the resource instead"
                            .formatted(method, Roster.MAX_MEMBERS));
        }
        if (spec.getUpdateStrategy() != null
                && !"OnDelete".equals(spec.getUpdateStrategy().getType())) {
            throw new InvalidResultException(
                    method + " has a guard for its pods, which a rolling update would bypass; omit updateStrategy");
        }
        if (spec.getOrdinals() != null
                && Objects.requireNonNullElse(spec.getOrdinals().getStart(), 0) != 0) {
            throw new InvalidResultException(method + " has a guard for its pods, whose ordinals must start at 0");
        }
        return spec;
    }
}
