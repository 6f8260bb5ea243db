package io.davit.hpa.prometheus;

import io.davit.hpa.decision.Metrics.MissingException;
import io.davit.hpa.decision.Sample;
import io.davit.operator.client.LabelSelectors;
import io.fabric8.kubernetes.api.model.LabelSelector;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The series that an instant query returned. */
public final class QueryResult {

    private final List<PrometheusSeries> series;
    private final @Nullable String incompleteReason;

    /**
     * @param incompleteReason the reason why series may be missing; null if the response is complete
     */
    QueryResult(List<PrometheusSeries> series, @Nullable String incompleteReason) {
        this.series = series;
        this.incompleteReason = incompleteReason;
    }

    List<PrometheusSeries> series() {
        return series;
    }

    @Nullable
    String incompleteReason() {
        return incompleteReason;
    }

    /**
     * Returns the series that match the selector, or all if it is null.
     *
     * @throws MissingException unless at least one of them is finite
     */
    public QueryResult select(@Nullable LabelSelector selector) throws MissingException {
        if (series.isEmpty()) {
            throw new MissingException("no metrics returned from Prometheus");
        }
        List<PrometheusSeries> selected = series.stream()
                .filter(each -> selector == null || LabelSelectors.matches(selector, each.labels()))
                .toList();
        if (selected.isEmpty()) {
            throw new MissingException("the query returned no series that matches the metric's selector");
        }
        if (selected.stream().noneMatch(PrometheusSeries::isFinite)) {
            throw new MissingException("Prometheus returned a non-finite value: "
                    + selected.getFirst().value());
        }
        return new QueryResult(selected, incompleteReason);
    }

    /** Returns the result with zero in place of each NaN or infinite value. */
    public QueryResult withNonFiniteAsZero() {
        return new QueryResult(
                series.stream()
                        .map(each -> each.isFinite() ? each : new PrometheusSeries(each.labels(), 0, each.timestamp()))
                        .toList(),
                incompleteReason);
    }

    /** Returns the finite values. They have a {@linkplain Sample#gap gap} if another series is not finite. */
    public List<Sample> samples() {
        String missing = series.stream()
                .filter(each -> !each.isFinite())
                .map(PrometheusSeries::describeNonFinite)
                .findFirst()
                .orElse(incompleteReason);
        return series.stream()
                .filter(PrometheusSeries::isFinite)
                .map(each -> each.toSample().withIncompleteReason(missing))
                .toList();
    }

    /** Returns the sum of the finite values, without rounding them. */
    public double sum() {
        return series.stream()
                .filter(PrometheusSeries::isFinite)
                .mapToDouble(PrometheusSeries::value)
                .sum();
    }

    /** Ignores the rounding errors that depend on the order in which a server aggregates. */
    boolean approximatelyEquals(QueryResult other) {
        return series.size() == other.series.size() && Math.abs(sum() - other.sum()) <= 1e-9 * Math.abs(sum());
    }
}
