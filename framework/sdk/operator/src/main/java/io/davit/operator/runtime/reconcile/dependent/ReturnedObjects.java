package io.davit.operator.runtime.reconcile.dependent;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.RestartOnChange;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.ContentChecksum;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.InvalidResultException;
import io.davit.operator.runtime.apply.MemberRevision;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.lang.reflect.Parameter;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Turns what a {@code @Desired} method returns into the object to apply. */
final class ReturnedObjects {

    private ReturnedObjects() {}

    static HasMetadata prepareForApply(ApiClient api, String method, Arguments arguments, HasMetadata returned) {
        Step step = arguments.step();
        HasMetadata object = toDeclaredType(api, step, returned, method);
        if (step.desiredAnnotation().once()
                && object instanceof Job job
                && job.getSpec() != null
                && job.getSpec().getTtlSecondsAfterFinished() != null) {
            throw new InvalidResultException(method
                    + " runs its Job once, and the finished Job is the record of that; remove ttlSecondsAfterFinished");
        }
        return object;
    }

    /** Adds the checksum of the arguments that are marked with {@link RestartOnChange}. */
    static HasMetadata withChecksum(
            ApiClient api, OperatorPlan plan, Arguments arguments, HasMetadata object, Optional<HasMetadata> live) {
        Step step = arguments.step();
        List<List<HasMetadata>> triggers = restartTriggers(arguments);
        boolean guardedPod = object instanceof Pod && plan.isGuarded(step);
        boolean restartable = guardedPod
                || step.desiredAnnotation().once()
                || object instanceof Deployment
                || object instanceof StatefulSet
                || object instanceof DaemonSet;
        if (triggers.isEmpty() || !restartable) {
            return object;
        }
        List<List<ObjectNode>> data = triggers.stream()
                .map(objects -> objects.stream().map(api::tree).toList())
                .toList();
        String annotations = guardedPod ? "/metadata/annotations" : "/spec/template/metadata/annotations";
        String key = plan.name() + "/checksum";
        Supplier<String> existing =
                () -> live.map(each -> api.tree(each).at(annotations).path(key).asText())
                        .orElse("");
        ObjectNode tree = api.tree(object);
        tree.withObject(annotations).put(key, ContentChecksum.computeInAnyOrder(data, existing));
        return api.value(tree, object.getClass());
    }

    /** Returns the objects of each parameter that is marked with {@link RestartOnChange}. */
    static List<List<HasMetadata>> restartTriggers(Arguments arguments) {
        Parameter[] parameters = arguments.step().method().getParameters();
        return IntStream.range(0, parameters.length)
                .filter(index -> parameters[index].isAnnotationPresent(RestartOnChange.class))
                .mapToObj(index -> Arguments.asList(arguments.values().get(index)).stream()
                        .map(HasMetadata.class::cast)
                        .toList())
                .toList();
    }

    /** Returns a workload whose lists are {@linkplain ListOrder ordered} like those of the live one. */
    static HasMetadata inLiveOrder(ApiClient api, String operatorName, HasMetadata object, Optional<HasMetadata> live) {
        if (live.isEmpty() || ObjectUsage.podSpecOf(object) == null) {
            return object;
        }
        ObjectNode tree = api.tree(object);
        // A member that was created from this very spec may have been reordered by an admission webhook.
        boolean current = Annotations.get(live.get(), MemberRevision.annotationKey(operatorName))
                .filter(revision -> revision.equals(MemberRevision.compute(operatorName, tree)))
                .isPresent();
        return !current
                        && ListOrder.align(
                                tree.path("spec"), api.tree(live.get()).path("spec"))
                ? api.value(tree, object.getClass())
                : object;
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
