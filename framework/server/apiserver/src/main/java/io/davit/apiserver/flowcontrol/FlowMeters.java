package io.davit.apiserver.flowcontrol;

import io.davit.registry.metrics.FlowControlMetrics;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.datapoints.GaugeDataPoint;
import io.prometheus.metrics.model.snapshots.Unit;

/** The metrics of one FlowSchema in one priority level. */
final class FlowMeters {

    final CounterDataPoint dispatchedRequests;
    final GaugeDataPoint waitingRequests;
    final DistributionDataPoint waitDuration;
    final DistributionDataPoint rejectedWaitDuration;

    private final String priorityLevel;
    private final String flowSchema;
    private final GaugeDataPoint executingRequests;
    private final GaugeDataPoint executingSeats;
    private final DistributionDataPoint executionDuration;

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
        dispatchedRequests.inc();
        executingRequests.inc();
        executingSeats.inc(width);
    }

    void recordFinish(int width, long nanos) {
        executingRequests.dec();
        executingSeats.dec(width);
        executionDuration.observe(Unit.nanosToSeconds(nanos));
    }

    void recordRejection(String reason) {
        FlowControlMetrics.REJECTED_REQUESTS
                .withLabels(priorityLevel, flowSchema, reason)
                .inc();
    }
}
