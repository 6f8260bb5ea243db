package io.davit.operator.runtime.cluster;

import io.davit.operator.runtime.lead.LeaseTimes;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * How operators run against a cluster.
 *
 * @param namespaces to watch; empty for all
 * @param workers how many resources are reconciled at once
 * @param startTimeout how long a watch may take to deliver all objects
 * @param requestTimeout how long a request may take
 * @param stopTimeout how long running reconciles may take to finish when the application stops
 * @param lease empty for an operator with one replica
 * @param accounts of single controllers
 */
public record Settings(
        Set<String> namespaces,
        int workers,
        Duration startTimeout,
        Duration requestTimeout,
        Duration stopTimeout,
        Retry retry,
        Optional<Lease> lease,
        Accounts accounts) {

    /** The pauses between tries. */
    public record Retry(Duration initialInterval, Duration maxInterval, double multiplier) {}

    /** The Lease that the acting replica holds. */
    public record Lease(String namespace, String name, String identity, LeaseTimes times) {}
}
