package io.davit.apiserver.flowcontrol;

import io.davit.registry.metrics.Distribution;
import io.davit.registry.metrics.FlowMetrics;
import java.util.concurrent.atomic.LongAdder;

/** The metrics of one FlowSchema in one priority level. */
final class FlowMeters {

    final LongAdder dispatchedRequests;
    final LongAdder waitingRequests;
    final Distribution waitDuration;
    final Distribution rejectedWaitDuration;

    private final String priorityLevel;
    private final String flowSchema;
    private final LongAdder executingRequests;
    private final LongAdder executingSeats;
    private final Distribution executionDuration;

    FlowMeters(String priorityLevel, String flowSchema) {
        this.priorityLevel = priorityLevel;
        this.flowSchema = flowSchema;
        this.dispatchedRequests = FlowMetrics.DISPATCHED_REQUESTS.withLabels(priorityLevel, flowSchema);
        this.waitingRequests = FlowMetrics.WAITING_REQUESTS.withLabels(priorityLevel, flowSchema);
        this.waitDuration = FlowMetrics.WAIT_DURATION.withLabels(priorityLevel, flowSchema, "true");
        this.rejectedWaitDuration = FlowMetrics.WAIT_DURATION.withLabels(priorityLevel, flowSchema, "false");
        this.executingRequests = FlowMetrics.EXECUTING_REQUESTS.withLabels(priorityLevel, flowSchema);
        this.executingSeats = FlowMetrics.EXECUTING_SEATS.withLabels(priorityLevel, flowSchema);
        this.executionDuration = FlowMetrics.EXECUTION_DURATION.withLabels(priorityLevel, flowSchema, "regular");
    }

    void recordStart(int width) {
        dispatchedRequests.increment();
        executingRequests.increment();
        executingSeats.add(width);
    }

    void recordFinish(int width, long nanos) {
        executingRequests.decrement();
        executingSeats.add(-width);
        executionDuration.observe(nanos);
    }

    void recordRejection(String reason) {
        FlowMetrics.REJECTED_REQUESTS
                .withLabels(priorityLevel, flowSchema, reason)
                .increment();
    }
}
