package io.davit.apiserver.flowcontrol;

import io.davit.registry.metrics.Distribution;
import io.davit.registry.metrics.FlowControlMetrics;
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
        this.dispatchedRequests = FlowControlMetrics.DISPATCHED_REQUESTS.withLabels(priorityLevel, flowSchema);
        this.waitingRequests = FlowControlMetrics.INQUEUE_REQUESTS.withLabels(priorityLevel, flowSchema);
        this.waitDuration = FlowControlMetrics.WAIT_DURATION.withLabels(priorityLevel, flowSchema, "true");
        this.rejectedWaitDuration = FlowControlMetrics.WAIT_DURATION.withLabels(priorityLevel, flowSchema, "false");
        this.executingRequests = FlowControlMetrics.EXECUTING_REQUESTS.withLabels(priorityLevel, flowSchema);
        this.executingSeats = FlowControlMetrics.EXECUTING_SEATS.withLabels(priorityLevel, flowSchema);
        this.executionDuration = FlowControlMetrics.EXECUTION_DURATION.withLabels(priorityLevel, flowSchema, "regular");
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
        FlowControlMetrics.REJECTED_REQUESTS
                .withLabels(priorityLevel, flowSchema, reason)
                .increment();
    }
}
