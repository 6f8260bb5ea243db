package io.davit.test.broken;

import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Waiting;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A correct operator that waits between many steps. */
@Operator
class PollingProcedure {

    private final Map<String, Integer> stepsByUid = new ConcurrentHashMap<>();

    @External(keep = true)
    void pack(Order order) {
        if (stepsByUid.merge(order.getMetadata().getUid(), 1, Integer::sum) < 8) {
            throw new Waiting("Packing", "items remain").retryAfter(Duration.ofMillis(600));
        }
    }
}
