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
    private final Map<String, Long> generationByUid = new ConcurrentHashMap<>();

    /** Records the generation that an adoption has caused, unless an admission webhook has changed the spec too. */
    void record(HasMetadata before, HasMetadata after) {
        if (before instanceof Deployment former
                && after instanceof Deployment adopted
                && !Objects.equals(
                        former.getMetadata().getGeneration(),
                        adopted.getMetadata().getGeneration())
                && former.getSpec().equals(adopted.getSpec())) {
            generationByUid.put(
                    adopted.getMetadata().getUid(), adopted.getMetadata().getGeneration());
        }
    }

    /** Returns the object with the generation before its adoption, until the controller has observed the new one. */
    public HasMetadata withoutAdoption(HasMetadata object) {
        if (!(object instanceof Deployment deployment)
                || deployment.getStatus() == null
                || !(generationByUid.get(deployment.getMetadata().getUid()) instanceof Long adopted)) {
            return object;
        }
        if (adopted.equals(deployment.getMetadata().getGeneration())
                && !adopted.equals(deployment.getStatus().getObservedGeneration())) {
            return new DeploymentBuilder(deployment)
                    .editMetadata()
                    .withGeneration(adopted - 1)
                    .endMetadata()
                    .build();
        }
        generationByUid.remove(deployment.getMetadata().getUid());
        return object;
    }
}
