package com.example.webpages;

import static io.davit.operator.Resources.labels;

import io.davit.operator.Operator;
import io.davit.operator.Related;
import io.davit.operator.Reported;
import io.davit.operator.Selection;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;

/** Counts the running pods of each Pool. */
@Operator
class Pools {
    @Related
    Selection<Pod> pods(Pool pool) {
        return Selection.labelled(labels(pool));
    }

    @Reported
    Pool.Status status(Pool pool, List<Pod> pods) {
        return new Pool.Status(pods.stream().filter(pod -> "Running".equals(pod.getStatus().getPhase())).count());
    }
}
