package io.davit.operator.runtime.reconcile.dependent;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.RestartOnChange;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.ContentChecksum;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.InvalidResultException;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Turns what a {@code @Desired} method returns into the object to apply. */
final class ReturnedObjects {

    private ReturnedObjects() {}

    static HasMetadata prepareForApply(
            ApiClient api, OperatorPlan plan, String method, Arguments arguments, HasMetadata returned) {
        Step step = arguments.step();
        HasMetadata object = toDeclaredType(api, step, returned, method);
        boolean once = step.desiredAnnotation().once();
        if (once
                && object instanceof Job job
                && job.getSpec() != null
                && job.getSpec().getTtlSecondsAfterFinished() != null) {
            throw new InvalidResultException(method
                    + " runs its Job once, and the finished Job is the record of that; remove ttlSecondsAfterFinished");
        }
        Parameter[] parameters = step.method().getParameters();
        int[] restartTriggerIndexes = IntStream.range(0, parameters.length)
                .filter(i -> parameters[i].isAnnotationPresent(RestartOnChange.class))
                .toArray();
        boolean guardedPod = object instanceof Pod && plan.isGuarded(step);
        boolean restartable = guardedPod
                || once
                || object instanceof Deployment
                || object instanceof StatefulSet
                || object instanceof DaemonSet;
        if (restartTriggerIndexes.length == 0 || !restartable) {
            return object;
        }
        List<ObjectNode> data = new ArrayList<>();
        for (int index : restartTriggerIndexes) {
            Arguments.asList(arguments.values().get(index)).forEach(each -> data.add(api.tree((HasMetadata) each)));
        }
        ObjectNode tree = api.tree(object);
        tree.withObject(guardedPod ? "/metadata/annotations" : "/spec/template/metadata/annotations")
                .put(plan.name() + "/checksum", ContentChecksum.compute(data));
        return api.value(tree, object.getClass());
    }

    /** Converts an object to the class that the method declares for its kind. */
    static HasMetadata toDeclaredType(ApiClient api, Step step, HasMetadata object, String method) {
        if (step.kinds().contains(object.getClass())) {
            return object;
        }
        for (Class<? extends HasMetadata> type : step.kinds()) {
            Kind<?> kind = Kind.of(type);
            if (kind.apiVersion().equals(object.getApiVersion()) && kind.name().equals(object.getKind())) {
                return api.value(api.tree(object), type);
            }
        }
        throw new InvalidResultException("%s returned a %s of %s; add its class to @Desired(kinds = …)"
                .formatted(method, object.getKind(), object.getApiVersion()));
    }
}
