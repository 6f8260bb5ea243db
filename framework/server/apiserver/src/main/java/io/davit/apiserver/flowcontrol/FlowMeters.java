package io.davit.apiserver.flowcontrol;

import io.davit.registry.metrics.Distribution;
import io.davit.registry.metrics.FlowMetrics;
import java.util.concurrent.atomic.LongAdder;

/** The metrics of one FlowSchema in one priority level. */
final class FlowMeters {

    final LongAdder dispatched;
    final LongAdder waiting;
    final Distribution waitDuration;
    final Distribution waitedInVain;

    private final String level;
    private final String schema;
    private final LongAdder executing;
    private final LongAdder seats;
    private final Distribution executionDuration;

    FlowMeters(String level, String schema) {
        this.level = level;
        this.schema = schema;
        this.dispatched = FlowMetrics.DISPATCHED.with(level, schema);
        this.waiting = FlowMetrics.WAITING.with(level, schema);
        this.waitDuration = FlowMetrics.WAITED.with(level, schema, "true");
        this.waitedInVain = FlowMetrics.WAITED.with(level, schema, "false");
        this.executing = FlowMetrics.EXECUTING.with(level, schema);
        this.seats = FlowMetrics.EXECUTING_SEATS.with(level, schema);
        this.executionDuration = FlowMetrics.EXECUTED.with(level, schema, "regular");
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
        FlowMetrics.REJECTED.with(level, schema, reason).increment();
    }
}
