package io.davit.operator.runtime.apply;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps an adoption from making a Deployment unready. Unlike other kinds, a Deployment gets a new generation when its
 * annotations change, although its status still describes its spec.
 */
public final class AdoptedDeployments {
    /** Consecutive generations with the same spec. */
    private record Generations(long first, long last) {}

    private final Map<String, Generations> generationsByUid = new ConcurrentHashMap<>();

    /** Records the generation that an adoption has caused, unless an admission webhook has changed the spec too. */
    void record(HasMetadata before, HasMetadata after) {
        if (before instanceof Deployment former
                && after instanceof Deployment adopted
                && !Objects.equals(
                        former.getMetadata().getGeneration(),
                        adopted.getMetadata().getGeneration())
                && former.getSpec().equals(adopted.getSpec())) {
            generationsByUid.merge(
                    adopted.getMetadata().getUid(),
                    new Generations(
                            adopted.getMetadata().getGeneration() - 1,
                            adopted.getMetadata().getGeneration()),
                    (earlier, next) ->
                            earlier.last() == next.first() ? new Generations(earlier.first(), next.last()) : next);
        }
    }

    /** Returns whether {@link #withoutAdoption} may still change the object. */
    public boolean isPending(HasMetadata object) {
        return object instanceof Deployment
                && generationsByUid.containsKey(object.getMetadata().getUid());
    }

    /** Returns the object with the generation before its adoption, until the controller has observed the new one. */
    public HasMetadata withoutAdoption(HasMetadata object) {
        if (!(object instanceof Deployment deployment)
                || deployment.getStatus() == null
                || !(generationsByUid.get(deployment.getMetadata().getUid()) instanceof Generations adopted)) {
            return object;
        }
        long observed = Objects.requireNonNullElse(deployment.getStatus().getObservedGeneration(), 0L);
        if (Objects.equals(deployment.getMetadata().getGeneration(), adopted.last()) && observed < adopted.last()) {
            return new DeploymentBuilder(deployment)
                    .editMetadata()
                    .withGeneration(Math.max(adopted.first(), observed))
                    .endMetadata()
                    .build();
        }
        generationsByUid.remove(deployment.getMetadata().getUid());
        return object;
    }
}
