package com.example.memcached;

import static io.davit.operator.Resources.labels;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Related;
import io.davit.operator.Reported;
import io.davit.operator.Resources;
import io.davit.operator.Selection;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import java.util.List;

/** Runs Memcached with the desired number of replicas, and reports the pod names. */
@Operator
class Memcacheds {

    @Desired
    Deployment server(Memcached memcached) {
        return new DeploymentBuilder().withNewSpec()
                .withReplicas(memcached.getSpec().size())
                .withNewSelector().withMatchLabels(labels(memcached)).endSelector()
                .withNewTemplate()
                    .withNewMetadata().withLabels(labels(memcached)).endMetadata()
                    .withNewSpec()
                        .withNewSecurityContext()
                            .withRunAsNonRoot().withNewSeccompProfile().withType("RuntimeDefault").endSeccompProfile()
                        .endSecurityContext()
                        .addNewContainer()
                            .withName("memcached").withImage("memcached:1.6")
                            .withCommand("memcached", "-m=64", "-o", "modern", "-v")
                            .addNewPort().withName("memcached").withContainerPort(11211).endPort()
                            .withNewSecurityContext()
                                .withRunAsUser(1001L).withAllowPrivilegeEscalation(false)
                                .withNewCapabilities().withDrop("ALL").endCapabilities()
                            .endSecurityContext()
                        .endContainer()
                    .endSpec()
                .endTemplate()
                .endSpec().build();
    }

    @Related
    Selection<Pod> pods(Memcached memcached) {
        return Selection.labelled(labels(memcached));
    }

    @Reported
    Memcached.Status status(Memcached memcached, List<Pod> pods) {
        return new Memcached.Status(pods.stream().map(Resources::name).toList());
    }
}
