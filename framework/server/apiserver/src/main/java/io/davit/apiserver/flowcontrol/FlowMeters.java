package io.davit.apiserver.flowcontrol;

import io.davit.registry.metrics.Distribution;
import io.davit.registry.metrics.FlowMetrics;
import java.util.concurrent.atomic.LongAdder;

/** The metrics of one FlowSchema in one priority level. */
final class FlowMeters {

    final LongAdder dispatched;
    final LongAdder waiting;
    final Distribution waitDuration;
    final Distribution rejectedWaitDuration;

    private final String level;
    private final String schema;
    private final LongAdder executing;
    private final LongAdder seats;
    private final Distribution executionDuration;

    FlowMeters(String level, String schema) {
        this.level = level;
        this.schema = schema;
        this.dispatched = FlowMetrics.DISPATCHED.withLabels(level, schema);
        this.waiting = FlowMetrics.WAITING.withLabels(level, schema);
        this.waitDuration = FlowMetrics.WAIT_DURATION.withLabels(level, schema, "true");
        this.rejectedWaitDuration = FlowMetrics.WAIT_DURATION.withLabels(level, schema, "false");
        this.executing = FlowMetrics.EXECUTING.withLabels(level, schema);
        this.seats = FlowMetrics.EXECUTING_SEATS.withLabels(level, schema);
        this.executionDuration = FlowMetrics.EXECUTION_DURATION.withLabels(level, schema, "regular");
    }

    void recordStart(int width) {
        dispatched.increment();
        executing.increment();
        seats.add(width);
    }

    void recordFinish(int width, long nanos) {
        executing.decrement();
        seats.add(-width);
        executionDuration.add(nanos);
    }

    void recordRejection(String reason) {
        FlowMetrics.REJECTED.withLabels(level, schema, reason).increment();
    }
}
