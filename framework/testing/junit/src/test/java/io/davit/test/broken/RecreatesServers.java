package io.davit.test.broken;

import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Resources;
import io.davit.operator.Waiting;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Omits its StatefulSet until this process has checked the order, and so deletes it at each restart. */
@Operator
class RecreatesServers {

    private final Set<String> checkedOrderUids = ConcurrentHashMap.newKeySet();

    @Desired(awaited = false)
    Optional<StatefulSet> servers(Order order) {
        if (!checkedOrderUids.contains(order.getMetadata().getUid())) {
            return Optional.empty();
        }
        return Optional.of(new StatefulSetBuilder()
                .withNewSpec()
                .withNewSelector()
                .withMatchLabels(Resources.labels(order))
                .endSelector()
                .withNewTemplate()
                .withNewMetadata()
                .withLabels(Resources.labels(order))
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("db")
                .withImage("db")
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build());
    }

    @External(keep = true)
    void check(Order order, Optional<StatefulSet> servers) {
        if (checkedOrderUids.add(order.getMetadata().getUid())) {
            throw new Waiting("Checking", "the order is being checked").retryAfter(Duration.ofMillis(50));
        }
    }
}
