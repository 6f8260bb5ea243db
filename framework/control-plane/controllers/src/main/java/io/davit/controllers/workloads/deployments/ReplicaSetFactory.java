package io.davit.controllers.workloads.deployments;

import static io.davit.controllers.workloads.ReplicaCounts.orZero;

import io.davit.controllers.workloads.ControllerRefs;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetBuilder;

/** Builds the ReplicaSet for a Deployment's current template, without replicas and revision. */
final class ReplicaSetFactory {

    private ReplicaSetFactory() {}

    /**
     * @param hash the pod template hash, which is the name's suffix and a label of the pods
     */
    static ReplicaSet build(Deployment deployment, String hash) {
        PodTemplateSpec template = new PodTemplateSpecBuilder(
                        deployment.getSpec().getTemplate())
                .editOrNewMetadata()
                .addToLabels(PodTemplates.HASH_LABEL, hash)
                .endMetadata()
                .build();
        return new ReplicaSetBuilder()
                .withNewMetadata()
                .withNamespace(deployment.getMetadata().getNamespace())
                .withName(ControllerRefs.revisionName(deployment, hash))
                .withLabels(template.getMetadata().getLabels())
                .withOwnerReferences(ControllerRefs.newControllerRef(deployment))
                .endMetadata()
                .withNewSpec()
                .withMinReadySeconds(orZero(deployment.getSpec().getMinReadySeconds()))
                .withSelector(new LabelSelectorBuilder(deployment.getSpec().getSelector())
                        .addToMatchLabels(PodTemplates.HASH_LABEL, hash)
                        .build())
                .withTemplate(template)
                .endSpec()
                .build();
    }
}
