package io.davit.operator.runtime.reconcile;

import io.davit.operator.Events;
import io.davit.operator.Now;
import io.davit.operator.TaskState;
import io.davit.operator.plan.Input;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Shape.Cardinality;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.DeepCopy;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.ObservedMeta;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Resolves a method's arguments, or reports why it cannot be called yet. */
final class ArgumentResolver {

    /** Thrown if a method cannot be called yet. The problem is the root cause. */
    static final class UnresolvedArgumentException extends Exception {

        private static final long serialVersionUID = 1;

        private final transient Problem problem;

        UnresolvedArgumentException(Problem problem) {
            super(problem.message(), null, false, false);
            this.problem = problem;
        }

        Problem problem() {
            return problem;
        }
    }

    private final OperatorPlan plan;
    private final ReadinessRules readinessRules;
    private final ApiClient api;
    private final Events events;
    private final HasMetadata resource;
    private final Now now;
    private final Map<String, StepResult> resultsByMethod;
    private final Function<String, List<?>> previousResults;

    /**
     * @param resultsByMethod the results of the methods that have run, by name
     * @param previousResults looks up a method's previous result
     */
    ArgumentResolver(
            OperatorContext<?> operator,
            HasMetadata resource,
            Now now,
            Map<String, StepResult> resultsByMethod,
            Function<String, List<?>> previousResults) {
        this.plan = operator.plan();
        this.readinessRules = new ReadinessRules(operator, resource);
        this.api = operator.api();
        this.events = operator.eventRecorder().from(operator.plan().name());
        this.resource = resource;
        this.now = now;
        this.resultsByMethod = resultsByMethod;
        this.previousResults = previousResults;
    }

    Object[] resolve(Step step) throws Exception {
        Object[] arguments = new Object[step.inputs().size()];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = switch (step.inputs().get(i)) {
                case Input.Resource ignored -> resource;
                case Input.Time ignored -> now;
                case Input.EventRecorderInput ignored -> events;
                // These are filled in when the call starts.
                case Input.Progress placeholder -> placeholder;
                case Input.ExternalIdentityInput placeholder -> placeholder;
                case Input.TaskStateInput task -> requireTaskState(step, task.stepName());
                case Input.AdmissionInput ignored ->
                    throw new IllegalStateException(step + " can be called only during admission");
                case Input.Previous previous -> copyObjects(previousResults.apply(step.name()), previous.cardinality());
                case Input.Result result -> resolveResult(step, result);
            };
        }
        UnreadableObjects.requireReadable(Arrays.asList(arguments));
        return arguments;
    }

    /**
     * Returns false if an {@code Optional} argument is empty because its method failed or has not finished, rather than
     * because it has no result.
     */
    boolean allArgumentsResolved(Step step, Object[] arguments) {
        for (int i = 0; i < arguments.length; i++) {
            if (step.inputs().get(i) instanceof Input.Result result
                    && resultOf(result.stepName()) instanceof StepResult.Unavailable(Problem cause)
                    && !cause.reason().equals("Missing")
                    && arguments[i].equals(Optional.empty())) {
                return false;
            }
        }
        return true;
    }

    /** Returns the arguments with those of one type replaced. */
    static Object[] replaceArgument(Step step, Object[] arguments, Class<? extends Input> input, Object value) {
        Object[] replaced = arguments.clone();
        for (int i = 0; i < replaced.length; i++) {
            if (input.isInstance(step.inputs().get(i))) {
                replaced[i] = value;
            }
        }
        return replaced;
    }

    /** Returns the arguments with the method's previous result replaced. */
    static Object[] withPreviousResult(Step step, Object[] arguments, List<HasMetadata> previous) {
        List<HasMetadata> sorted =
                previous.stream().sorted(InformerCache.BY_NAME).toList();
        Object[] replaced = arguments.clone();
        for (int i = 0; i < replaced.length; i++) {
            if (step.inputs().get(i) instanceof Input.Previous(Cardinality cardinality)) {
                replaced[i] = wrapForCardinality(sorted, cardinality);
            }
        }
        return replaced;
    }

    private @Nullable StepResult resultOf(String method) {
        StepResult result = resultsByMethod.get(method);
        return result instanceof StepResult.TaskResult task ? task.result() : result;
    }

    private TaskState<Object> requireTaskState(Step step, String task) throws UnresolvedArgumentException {
        if (resultsByMethod.get(task) instanceof StepResult.TaskResult result) {
            return result.state();
        }
        throw new UnresolvedArgumentException(waitingProblem(step, "Waiting", "waits for " + task));
    }

    private Object resolveResult(Step step, Input.Result input) throws Exception {
        StepResult result = resultOf(input.stepName());
        return switch (result) {
            case StepResult.Objects objects -> {
                UnreadableObjects.requireReadable(objects.objects());
                requireReady(step, input, objects.objects());
                yield toArgument(step, input, objects.objects());
            }
            case StepResult.Value(Object value)
            when input.cardinality() == Cardinality.OPTIONAL ->
                value instanceof Optional<?> optional ? optional : Optional.ofNullable(value);
            case StepResult.Value(Object value) when value != null -> value;
            case StepResult.Value ignored ->
                throw new UnresolvedArgumentException(waitingProblem(step, "Waiting", "waits for " + input.stepName()));
            case StepResult.Unavailable(Problem cause)
            when input.cardinality() == Cardinality.OPTIONAL && !mustWaitForResult(input, cause) ->
                copyObjects(previousResults.apply(input.stepName()), Cardinality.OPTIONAL);
            case StepResult.Unavailable(Problem cause) -> throw new UnresolvedArgumentException(cause);
            case null, default -> copyObjects(previousResults.apply(input.stepName()), input.cardinality());
        };
    }

    /** Returns whether an {@code Optional} parameter waits for a method without a result. */
    private boolean mustWaitForResult(Input.Result input, Problem cause) {
        Step source = plan.step(input.stepName());
        if (source.role() != Role.RELATED) {
            return input.requiresReady();
        }
        return source.relatedAnnotation().required()
                || (input.requiresReady() && !cause.reason().equals("Missing"));
    }

    private Object toArgument(Step step, Input.Result input, List<?> objects) throws UnresolvedArgumentException {
        if (input.cardinality() == Cardinality.ONE && objects.isEmpty()) {
            throw new UnresolvedArgumentException(waitingProblem(step, "Missing", "waits for " + input.stepName()));
        }
        return copyObjects(objects, input.cardinality());
    }

    /** Copies objects from the cache, so that methods cannot modify it. */
    private Object copyObjects(List<?> objects, Cardinality cardinality) {
        return wrapForCardinality(
                objects.stream()
                        .<Object>map(each ->
                                each instanceof HasMetadata object && object.getMetadata() instanceof ObservedMeta
                                        ? DeepCopy.copy(api, object)
                                        : each)
                        .toList(),
                cardinality);
    }

    private static Object wrapForCardinality(List<?> objects, Cardinality cardinality) {
        return switch (cardinality) {
            case ONE -> objects.getFirst();
            case OPTIONAL -> objects.stream().findFirst();
            case LIST -> objects;
        };
    }

    private void requireReady(Step step, Input.Result input, List<?> objects) throws Exception {
        if (input.requiresReady()) {
            for (Object each : objects) {
                if (each instanceof HasMetadata object) {
                    Optional<Problem> unready =
                            readinessRules.findArgumentProblem(plan.step(input.stepName()), object, step);
                    if (unready.isPresent()) {
                        throw new UnresolvedArgumentException(unready.get());
                    }
                }
            }
        }
    }

    private static Problem waitingProblem(Step step, String reason, String message) {
        return new Problem(step.name(), Severity.WAITING, reason, message);
    }

    /** Describes an argument for an explanation. */
    static @Nullable String describe(Object argument) {
        return switch (argument) {
            case HasMetadata object ->
                Kind.describe(object) + " " + object.getMetadata().getResourceVersion();
            case Optional<?> optional ->
                optional.map(ArgumentResolver::describe).orElse("none");
            case List<?> list -> list.size() + " objects";
            default -> null;
        };
    }
}
