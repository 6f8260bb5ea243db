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

    private final String level;
    private final String schema;
    private final LongAdder executingRequests;
    private final LongAdder executingSeats;
    private final Distribution executionDuration;

    FlowMeters(String level, String schema) {
        this.level = level;
        this.schema = schema;
        this.dispatchedRequests = FlowMetrics.DISPATCHED_REQUESTS.withLabels(level, schema);
        this.waitingRequests = FlowMetrics.WAITING_REQUESTS.withLabels(level, schema);
        this.waitDuration = FlowMetrics.WAIT_DURATION.withLabels(level, schema, "true");
        this.rejectedWaitDuration = FlowMetrics.WAIT_DURATION.withLabels(level, schema, "false");
        this.executingRequests = FlowMetrics.EXECUTING_REQUESTS.withLabels(level, schema);
        this.executingSeats = FlowMetrics.EXECUTING_SEATS.withLabels(level, schema);
        this.executionDuration = FlowMetrics.EXECUTION_DURATION.withLabels(level, schema, "regular");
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
        FlowMetrics.REJECTED_REQUESTS.withLabels(level, schema, reason).increment();
    }
}
