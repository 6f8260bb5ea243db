package io.davit.generator.change;

import io.davit.operator.plan.ExternalPlan;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * An {@code @External} or {@code @Task} method of which a release keeps a record in each resource.
 *
 * @param result the {@linkplain StoredResult paths} of its stored result
 */
record RecordedMethod(String name, boolean task, List<String> result) {

    static List<RecordedMethod> allOf(OperatorPlan plan) {
        ExternalPlan external = new ExternalPlan(plan);
        return Stream.concat(external.stepsWithStoredState(), plan.steps(Role.TASK))
                .map(step -> new RecordedMethod(
                        step.stateKey(),
                        step.role() == Role.TASK,
                        external.storesResult(step)
                                ? StoredResult.of(plan, step).paths()
                                : List.of()))
                .sorted(Comparator.comparing(RecordedMethod::name))
                .toList();
    }

    /** Returns what the next release changes without declaring it. */
    List<BreakingChange> changesIn(OperatorPlan next) {
        ExternalPlan external = new ExternalPlan(next);
        Role role = task ? Role.TASK : Role.EXTERNAL;
        if (!external.declaredNames(role).contains(name)) {
            return List.of(new BreakingChange(
                    next.name() + " " + name,
                    "was renamed or removed, so its records block new work",
                    "set @%s(name = \"%s\") on its successor, or add @Operator(retiredMethods = \"%2$s\")"
                            .formatted(task ? "Task" : "External", name)));
        }
        return next.steps(role)
                .filter(step -> step.stateKey().equals(name) && external.storesResult(step))
                .map(step -> StoredResult.of(next, step))
                .flatMap(now -> result.stream().filter(path -> !now.accepts(path)))
                .map(path -> new BreakingChange(
                        next.name() + " " + path,
                        "was renamed, removed or changed in the result's type, so stored results cannot be read",
                        "keep a field's stored name with @JsonProperty, or retire it with @JsonIgnoreProperties"))
                .toList();
    }
}
