package io.davit.operator.runtime.reconcile;

import io.davit.operator.runtime.reconcile.disruption.MemberMemory;
import io.davit.operator.runtime.reconcile.external.ExternalState;
import io.davit.operator.runtime.reconcile.finalization.FinalizerMemory;
import io.davit.operator.runtime.reconcile.task.TaskMethod;
import java.util.Map;

/**
 * What a resource's methods keep between reconciliations.
 *
 * @param tasks by method name
 */
public record MethodStates(
        ExternalState external,
        Map<String, TaskMethod> tasks,
        MemberMemory members,
        LastAcceptedSpec acceptedSpec,
        PresumedReadiness presumedReadiness,
        FinalizerMemory finalizer) {}
