package io.davit.hpa.explanation;

import io.davit.hpa.decision.Answer;
import io.davit.hpa.decision.DesiredReplicas;
import io.davit.hpa.decision.DesiredReplicas.Outcome;
import io.davit.hpa.decision.Limited;
import io.davit.hpa.decision.Proposal;
import io.davit.hpa.decision.Sample;
import io.davit.hpa.decision.Standing;
import io.davit.hpa.decision.Tolerances;
import io.davit.hpa.recording.Load;
import io.davit.hpa.requests.RequestAdvice;
import io.davit.operator.runtime.explain.Columns;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpec;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricTarget;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Renders a decision as text: each metric with its pods, then each limit in the order applied. */
final class Explanation {

    private final DesiredReplicas decision;
    private final Tolerances tolerances;
    private final StringBuilder text = new StringBuilder();
    private int step;

    Explanation(DesiredReplicas decision, Tolerances tolerances) {
        this.decision = decision;
        this.tolerances = tolerances;
    }

    String text() {
        decision.answers().forEach(this::metric);
        switch (decision.outcome()) {
            case Outcome.Disabled disabled ->
                step(
                        "It has no replicas, and no autoscaler took them: autoscaling is off until somebody gives it one.");
            case Outcome.OutOfBounds bounds -> step(decision.reason() + ": that needs no metrics.");
            case Outcome.Unknown unknown -> unknown(unknown);
            case Outcome.Measured measured -> {
                if (decision.answers().size() > 1) {
                    step("The most counts: " + replicas(decision.asked()) + ", for " + measured.metric() + ".");
                }
                decision.limits().forEach(this::limit);
            }
        }
        text.append(
                decision.isChange()
                        ? "%nSo it goes from %d to %s.%n".formatted(decision.current(), replicas(decision.replicas()))
                        : "%nSo it stays at %s.%n".formatted(replicas(decision.replicas())));
        return text.toString();
    }

    private void step(String sentence) {
        step++;
        text.append("%n%d. %s%n".formatted(step, sentence));
    }

    private void line(String line) {
        text.append("   ").append(line).append(System.lineSeparator());
    }

    private void unknown(Outcome.Unknown unknown) {
        boolean isSomeKnown = decision.answers().stream().anyMatch(Answer.Asked.class::isInstance);
        step(
                isSomeKnown
                        ? "Fewer replicas would do for the other metrics, but perhaps not for the missing one: no change."
                        : "There is nothing to decide from: no change.");
        if (decision.answers().isEmpty()) {
            line(unknown.problem().message());
        }
    }

    private void metric(Answer answer) {
        switch (answer) {
            case Answer.Failed failed -> {
                step(name(failed.spec()) + " says nothing.");
                line(String.valueOf(failed.why()));
            }
            case Answer.Asked asked -> {
                step(asked.name() + " asks for " + replicas(asked.proposal().replicas()) + ".");
                calculation(asked);
                pods(asked);
            }
        }
    }

    private static String name(MetricSpec spec) {
        return "The " + spec.getType() + " metric";
    }

    /** Returns the name of the resource, such as {@code memory}; empty for other metric types. */
    private static String resource(MetricSpec spec) {
        return switch (spec.getType()) {
            case "Resource" -> spec.getResource().getName();
            case "ContainerResource" -> spec.getContainerResource().getName();
            default -> "";
        };
    }

    private void calculation(Answer.Asked asked) {
        Proposal proposal = asked.proposal();
        String metric = resource(asked.spec());
        line("%s measured, %s wanted: the ratio is %s."
                .formatted(
                        measured(metric, proposal),
                        wanted(metric, Load.target(asked.spec())),
                        ratio(proposal.ratio())));
        Double careful = proposal.careful();
        if (careful != null) {
            line("With the pods that do not count taken into account, it is " + ratio(careful) + ".");
        }
        double last = careful == null ? proposal.ratio() : careful;
        line(
                switch (proposal.rule()) {
                    case PROPORTION ->
                        "%s x %d = %s, rounded up: %d."
                                .formatted(
                                        ratio(last),
                                        proposal.multiplier(),
                                        ratio(last * proposal.multiplier()),
                                        proposal.replicas());
                    case SHARED -> "As many as share it, rounded up: " + proposal.replicas() + ".";
                    case TOLERANCE ->
                        "That is between %s and %s: no change."
                                .formatted(ratio(1 - tolerances.down()), ratio(1 + tolerances.up()));
                    case TURNED -> "The pods that did not count could turn the change around: no change.";
                    case MISSING -> "The safe mode removes nothing while pods have no metrics: no change.";
                    case UNSETTLED -> "No pod has been ready for a minute: no change in the safe mode.";
                });
    }

    private static String ratio(double ratio) {
        return Amounts.ratio(ratio);
    }

    private static String measured(String metric, Proposal proposal) {
        return proposal.utilization() == null
                ? Amounts.text(metric, proposal.milli())
                : proposal.utilization() + " % of the requests";
    }

    private static String wanted(String metric, MetricTarget target) {
        Quantity value = target.getAverageValue() == null ? target.getValue() : target.getAverageValue();
        return value == null ? target.getAverageUtilization() + " %" : Amounts.text(metric, Sample.milli(value));
    }

    private void pods(Answer.Asked asked) {
        if (asked.pods().isEmpty()) {
            return;
        }
        String metric = resource(asked.spec());
        boolean ofRequests = !asked.requests().isEmpty();
        Columns columns = new Columns();
        columns.add(ofRequests ? List.of("POD", "USES", "REQUESTS", "") : List.of("POD", "USES", ""));
        new TreeMap<>(asked.pods()).forEach((pod, standing) -> {
            Sample sample = asked.samples().get(pod);
            String uses = sample == null ? "?" : Amounts.text(metric, sample.milli());
            String why = why(standing, asked.proposal().taken(), pod, metric);
            columns.add(
                    ofRequests
                            ? List.of(
                                    pod,
                                    uses,
                                    Amounts.text(metric, asked.requests().getOrDefault(pod, 0L)),
                                    why)
                            : List.of(pod, uses, why));
        });
        columns.toString().lines().forEach(this::line);
        if (ofRequests) {
            advise(metric, asked.samples().values());
        }
    }

    /** Recommends a request, because wrong requests make utilization misleading. */
    private void advise(String metric, Collection<Sample> used) {
        Optional<RequestAdvice> advice = switch (metric) {
            case "cpu" -> RequestAdvice.cpu(used, 1);
            case "memory" -> RequestAdvice.memory(used, 1);
            default -> Optional.empty();
        };
        advice.ifPresent(each -> line("By what the pods use now, each should request about " + each.target() + "."));
    }

    private static String why(Standing standing, Map<String, Long> taken, String pod, String metric) {
        Long assumed = taken.get(pod);
        return standing == Standing.COUNTS
                ? standing.why()
                : standing.why()
                        + (assumed == null ? ": does not count" : ": counts as " + Amounts.text(metric, assumed));
    }

    private void limit(Limited limited) {
        String what = switch (limited.rule()) {
            case STABILIZATION -> "Stabilization";
            case LIMITS -> "Limits";
        };
        step(
                limited.applied()
                        ? "%s: %d becomes %d.".formatted(what, limited.before(), limited.replicas())
                        : "%s: %d is fine.".formatted(what, limited.replicas()));
        line(capital(limited.because()) + ".");
    }

    private static String replicas(int replicas) {
        return replicas == 1 ? "1 replica" : replicas + " replicas";
    }

    private static String capital(String sentence) {
        return sentence.isEmpty() ? "" : Character.toUpperCase(sentence.charAt(0)) + sentence.substring(1);
    }
}
