package io.davit.operator.runtime.reconcile.task;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.operator.Stalled;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.Input;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Digest;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.leaderelection.NotLeadingException;
import io.davit.operator.runtime.reconcile.call.BackgroundWork;
import io.davit.operator.runtime.reconcile.call.Call;
import io.davit.operator.runtime.reconcile.call.CallState;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.davit.operator.runtime.reconcile.step.ArgumentDigest;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.MethodInvoker;
import io.davit.operator.runtime.reconcile.task.TaskTransitions.StatusVerdict;
import io.davit.operator.runtime.status.StatusReader;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The effects of an operator's tasks, and the reads on which their decisions are based. */
public record TaskCalls(
        OperatorPlan plan,
        MethodInvoker invoker,
        BackgroundWork backgroundWork,
        ApiClient api,
        StatusReader statusReader,
        InformerCache<HasMetadata> resources) {
    private static final Logger LOG = LoggerFactory.getLogger(TaskCalls.class);
    private static final String CANCEL_ANNOTATION = "davit.io/cancel";

    /** @param stored the resource with the condition that announces this attempt */
    void start(TaskAttempt attempt, Arguments arguments, HasMetadata stored) {
        Step step = arguments.step();
        Call call = backgroundWork.startCall(arguments.with(Input.Progress.class, attempt), (self, injected) -> {
            try {
                return invoker.callForValue(injected);
            } finally {
                if (self.isInterrupted()
                        && !attempt.isCancelled()
                        && step.taskAnnotation().attempts() > 1) {
                    Thread.interrupted();
                    patchConditionToPending(step, stored);
                }
            }
        });
        attempt.attach(call);
        call.awaitOrContinueInBackground(Duration.ZERO);
        if (call.isFinished()) {
            call.enqueueForProgress();
        }
    }

    /** Records that the attempt stopped in an orderly way. During a shutdown, no reconciliation could do that. */
    private void patchConditionToPending(Step step, HasMetadata started) {
        Key key = Key.of(started);
        String type = TaskCondition.conditionType(step);
        String path = "/status/conditions/"
                + conditionsOf(resources.get(key).orElse(started)).stream()
                        .map(Condition::getType)
                        .toList()
                        .indexOf(type);
        List<Map<String, String>> patch = List.of(
                Map.of(
                        "op",
                        "test",
                        "path",
                        "/metadata/uid",
                        "value",
                        started.getMetadata().getUid()),
                Map.of("op", "test", "path", path + "/type", "value", type),
                Map.of("op", "test", "path", path + "/reason", "value", TaskCondition.RUNNING_REASON),
                Map.of("op", "replace", "path", path + "/reason", "value", TaskCondition.PENDING_REASON));
        try {
            api.sendIgnoringResponse(
                    "PATCH",
                    Kind.of(started).path(key.namespace(), key.name()) + "/status?fieldManager=" + plan.name(),
                    "application/json-patch+json",
                    patch);
        } catch (KubernetesClientException | NotLeadingException e) {
            LOG.debug("Could not record the interruption of {}: {}", step.name(), e.getMessage());
        }
    }

    List<Condition> conditionsOf(HasMetadata resource) {
        return statusReader.storedConditions(resource);
    }

    /** Returns the state of a call that has outlived the in-memory state of its resource. */
    CallState stateOfEarlierCall(Step step, HasMetadata resource) {
        return backgroundWork.isRunning(Key.of(resource), step) ? new CallState.Stopping(false) : CallState.NONE;
    }

    HasMetadata withoutStatus(HasMetadata resource) {
        return api.value(api.tree(resource).without("status"), resource.getClass());
    }

    long digest(Arguments arguments) {
        return ArgumentDigest.compute(api, arguments);
    }

    boolean isCancelled(Step step, HasMetadata resource) {
        String field = step.taskAnnotation().cancelledBy();
        return Annotations.isTrue(resource, CANCEL_ANNOTATION)
                || (!field.isEmpty() && fieldOf(resource, field).asBoolean());
    }

    /** Returns the digest of the value that requests a run, or an empty string if there is none. */
    String requestOf(Step step, HasMetadata resource) {
        String source = step.taskAnnotation().on();
        if (source.isEmpty()) {
            return "";
        }
        JsonNode value = source.contains("/")
                ? api.valueTree(Annotations.get(resource, source).orElse(""))
                : fieldOf(resource, source);
        if (value.isContainerNode()) {
            value = api.treeWithEmptyLists(resource).at(pointerTo(source));
        }
        boolean absent =
                value.isContainerNode() ? value.isEmpty() : value.asText("").isEmpty();
        return absent ? "" : Long.toHexString(Digest.compute(value));
    }

    private JsonNode fieldOf(HasMetadata resource, String path) {
        return api.tree(resource).at(pointerTo(path));
    }

    private static String pointerTo(String path) {
        return "/" + path.replace('.', '/');
    }

    /** Calls the task's {@code @Ready} method, if it has one. */
    StatusVerdict readStatus(Step step, HasMetadata resource, @Nullable Object status) throws Exception {
        Step ready = plan.findReadinessStep(step).orElse(null);
        try {
            return ready != null
                            && status != null
                            && Boolean.TRUE.equals(invoker.call(ready, new Object[] {resource, status}))
                    ? new StatusVerdict.Succeeded()
                    : StatusVerdict.UNFINISHED;
        } catch (Stalled e) {
            return new StatusVerdict.Failed(Failure.of(resource, step.name(), e).problem());
        }
    }
}
