package io.davit.network;

import static java.util.stream.Collectors.joining;

import io.davit.model.internal.TextTable;
import io.davit.network.Step.Result;
import io.davit.network.service.Frontend;
import io.davit.network.service.Viewpoint;
import io.davit.operator.cache.Key;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The trace of a connection.
 *
 * @param steps the steps before an endpoint is selected
 * @param branches the remaining steps, for each possible endpoint
 * @param entry the node whose proxy rules apply; empty if the destination is not a Service
 */
public record ConnectionTrace(String from, String to, List<Step> steps, List<Branch> branches, Optional<Entry> entry) {

    private static final int MAX_LISTED_ITEMS = 3;

    /** The node and Service port at which a connection enters. */
    public record Entry(Viewpoint node, Frontend frontend) {

        public Key serviceKey() {
            return frontend.key();
        }
    }

    /** A port of a pod. */
    public record PodPort(Key podKey, int port) {}

    /**
     * @param endpoint the endpoint's address, and its pod if it has one
     * @param podPort empty if the endpoint is not a pod
     */
    public record Branch(String endpoint, Optional<PodPort> podPort, List<Step> steps) {

        /** Returns the step at which the connection fails, or empty if it succeeds. */
        public Optional<Step> failedStep() {
            return steps.stream().filter(step -> step.result().isFailure()).findFirst();
        }

        /** Returns the pod port that is reached, or empty if the connection fails or the endpoint is not a pod. */
        public Optional<PodPort> reachedPort() {
            return failedStep().isEmpty() ? podPort : Optional.empty();
        }
    }

    /** Whether the destination is reachable. */
    public enum Reachability {
        YES,
        /** Only some of the endpoints are reachable. */
        SOMETIMES,
        UNSURE,
        NO
    }

    public Reachability reachability() {
        Result common = worstResult(steps);
        if (common.isFailure()) {
            return Reachability.NO;
        }
        List<Result> ends = branches.stream()
                .map(each -> worstResult(each.steps()))
                .distinct()
                .toList();
        if (!ends.isEmpty() && ends.stream().allMatch(Result::isFailure)) {
            return Reachability.NO;
        }
        if (ends.stream().anyMatch(Result::isFailure) && ends.contains(Result.PASSES)) {
            return Reachability.SOMETIMES;
        }
        return common == Result.UNSURE || ends.contains(Result.UNSURE) ? Reachability.UNSURE : Reachability.YES;
    }

    private static Result worstResult(List<Step> steps) {
        return steps.stream().map(Step::result).max(Result::compareTo).orElse(Result.PASSES);
    }

    /** Returns the step at which the connection fails or becomes undetermined, if any. */
    public Optional<Step> decisiveStep() {
        List<Step> all = Stream.concat(steps.stream(), branches.stream().flatMap(each -> each.steps().stream()))
                .toList();
        Result worst = worstResult(all);
        return worst == Result.PASSES
                ? Optional.empty()
                : all.stream()
                        .filter(each -> worst.isFailure() ? each.result().isFailure() : each.result() == worst)
                        .findFirst();
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(formatSummary()).append("\n\n");
        Map<List<Step>, List<String>> groups = new LinkedHashMap<>();
        branches.forEach(each ->
                groups.computeIfAbsent(each.steps(), any -> new ArrayList<>()).add(each.endpoint()));
        if (groups.size() <= 1) {
            List<Step> all = new ArrayList<>(steps);
            groups.keySet().forEach(all::addAll);
            return text.append(formatTable(all)).toString();
        }
        text.append(formatTable(steps));
        groups.forEach((more, endpoints) ->
                text.append("\nAt ").append(abbreviate(endpoints)).append(":\n").append(formatTable(more)));
        return text.toString();
    }

    private String formatSummary() {
        String reason = decisiveStep().map(step -> ": " + step.because()).orElse("");
        return switch (reachability()) {
            case YES -> "%s reaches %s.".formatted(from, to);
            case SOMETIMES ->
                "%s reaches %s only at %d of %d endpoints%s."
                        .formatted(
                                from,
                                to,
                                branches.stream()
                                        .filter(each -> each.failedStep().isEmpty())
                                        .count(),
                                branches.size(),
                                reason);
            case UNSURE -> "%s may not reach %s%s.".formatted(from, to, reason);
            case NO -> "%s doesn't reach %s%s.".formatted(from, to, reason);
        };
    }

    /** Lists the first few items and the number of the rest. */
    static String abbreviate(List<String> all) {
        return all.stream().limit(MAX_LISTED_ITEMS).collect(joining(", "))
                + (all.size() > MAX_LISTED_ITEMS ? " and " + (all.size() - MAX_LISTED_ITEMS) + " more" : "");
    }

    private static String formatTable(List<Step> steps) {
        TextTable table = new TextTable();
        table.add(List.of("STEP", "RESULT", "BECAUSE"));
        steps.forEach(step -> table.add(List.of(step.name(), step.result().toString(), step.because())));
        return table.toString();
    }
}
