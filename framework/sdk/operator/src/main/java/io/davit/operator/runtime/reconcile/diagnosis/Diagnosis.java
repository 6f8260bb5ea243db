package io.davit.operator.runtime.reconcile.diagnosis;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.reconcile.component.Component;
import io.davit.operator.runtime.reconcile.dependent.ObjectUsage;
import io.davit.operator.runtime.reconcile.diagnosis.PodInspector.Finding;
import io.davit.operator.runtime.reconcile.disruption.Membership;
import io.davit.operator.runtime.reconcile.disruption.StuckMember;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.davit.operator.runtime.status.Readiness;
import io.davit.operator.runtime.status.StatusReader;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Completes the problems of a resource that is not ready, for someone who must repair it. */
public record Diagnosis(OperatorPlan plan, PodCauses podCauses, StatusReader statusReader) implements Component {

    /**
     * @param podCauses the cause for each method that has a faulty pod
     * @param complete false while a first look at pods, whose result the stored status may have, has not ended
     */
    public record Explained(Report report, Map<String, Problem> podCauses, boolean complete) {

        public static Explained asItIs(Report report) {
            return new Explained(report, Map.of(), true);
        }
    }

    /** Returns the report with the causes first, followed by their remedy, and then by their consequences. */
    public Explained explain(
            Report report, StepScope scope, HasMetadata stored, Membership membership, @Nullable Instant lastProgress) {
        if (!report.hasProblems()) {
            forget(Key.of(stored));
            return Explained.asItIs(report);
        }
        Supplier<Instant> notReadySince =
                () -> statusReader.notReadySince(stored).orElse(scope.now());
        PodCauses.Result found =
                podCauses.find(scope, () -> findStartOfProblems(stored).orElse(scope.now()), lastProgress);
        List<Problem> problems = new ArrayList<>(report.problems());
        List<Problem> causes = new ArrayList<>();
        List<PodFault> faults = new ArrayList<>();
        Map<String, Problem> causesByMethod = new HashMap<>();
        for (PodCauses.Cause cause : found.causes()) {
            if (cause.finding() instanceof Finding.Faulty faulty) {
                causesByMethod.putIfAbsent(cause.step().name(), toProblem(cause, faulty));
            }
            if (cause.finding() instanceof Finding.Faulty faulty
                    && faults.stream()
                            .noneMatch(
                                    each -> each.reason().equals(faulty.fault().reason()))) {
                faults.add(faulty.fault());
                causes.add(replaceFailure(cause, faulty, problems));
            }
        }
        causes.addAll(findRemedies(found.causes(), faults, scope, stored, membership, notReadySince));
        findSuspendedMethods(scope).ifPresent(problems::add);
        found.causes().stream()
                .flatMap(cause -> describeMissingPermission(cause).stream())
                .limit(1)
                .forEach(problems::add);
        return new Explained(
                report.withProblems(RepeatedFailures.merge(ProblemOrder.sort(causes, problems)))
                        .and(found.requeue()),
                causesByMethod,
                found.causes().stream().noneMatch(cause -> cause.finding() instanceof Finding.Unknown));
    }

    @Override
    public void forget(Key resource) {
        podCauses.forget(resource);
    }

    /** A status that reports the problems may have a pod's cause, which a restart of the operator must not remove. */
    private Optional<Instant> findStartOfProblems(HasMetadata stored) {
        return statusReader
                .notReadySince(stored)
                .or(() -> plan.steps().stream().anyMatch(Step::takesProblems)
                        ? statusReader.lastTransitionWithoutReady(stored)
                        : Optional.empty());
    }

    private static Problem toProblem(PodCauses.Cause cause, Finding.Faulty faulty) {
        return new Problem(cause.step().name(), Severity.WAITING, faulty.fault().reason(), faulty.message()).asFault();
    }

    /** A workload that has failed for good keeps its reason, and gets the pod's message in front of its own. */
    private static Problem replaceFailure(PodCauses.Cause cause, Finding.Faulty faulty, List<Problem> problems) {
        String method = cause.step().name();
        Problem failure = Readiness.findProblem(method, "", cause.object())
                .filter(each -> each.severity() == Severity.STALLED)
                .orElse(null);
        if (failure == null || !problems.remove(failure)) {
            return toProblem(cause, faulty);
        }
        return failure.withMessage(faulty.message() + "; "
                + (faulty.subject().equals(Kind.describe(cause.object()))
                        ? Readiness.failureMessage(cause.object()).orElseThrow()
                        : failure.message()));
    }

    private List<Problem> findRemedies(
            List<PodCauses.Cause> causes,
            List<PodFault> faults,
            StepScope scope,
            HasMetadata stored,
            Membership membership,
            Supplier<Instant> notReadySince) {
        List<String> remedies = new ArrayList<>();
        causes.stream()
                .filter(cause -> cause.finding() instanceof Finding.Faulty
                        && !plan.isGuarded(cause.step())
                        && ObjectUsage.hasOutdatedPods(cause.object()))
                .findFirst()
                .ifPresent(cause -> remedies.add(StuckMember.adviseRevert(Kind.describe(cause.object()))));
        if (plan.has(Role.GUARD)) {
            StuckMember.Evidence evidence = new StuckMember.Evidence(
                    !faults.isEmpty(),
                    faults.stream().allMatch(PodFault::mayComeFromData),
                    faults.stream().mapToInt(PodFault::restarts).max().orElse(0),
                    notReadySince.get(),
                    scope.now());
            findStuckMembers(membership, scope, stored).stream()
                    .flatMap(member -> member.advise(evidence).stream())
                    .forEach(remedies::add);
        }
        return remedies.stream()
                .limit(1)
                .map(remedy -> new Problem(
                        null,
                        Severity.WAITING,
                        faults.isEmpty()
                                ? Problem.PROGRESSING
                                : faults.getFirst().reason(),
                        remedy))
                .map(remedy -> faults.isEmpty() ? remedy : remedy.asFault())
                .toList();
    }

    /** The procedure has made the same requests, and has reported it if they fail. */
    private static List<StuckMember> findStuckMembers(Membership membership, StepScope scope, HasMetadata stored) {
        try {
            return membership.findStuckMembers(scope, stored);
        } catch (KubernetesClientException e) {
            return List.of();
        }
    }

    /** Names the methods that keep up with the running system, as for a failover, if they cannot be called. */
    private Optional<Problem> findSuspendedMethods(StepScope scope) {
        List<String> methods = plan.steps().stream()
                .filter(step -> step.role() != Role.DERIVED && plan.actsOnObservation(step) && isSuspended(step, scope))
                .map(Step::name)
                .toList();
        return methods.isEmpty()
                ? Optional.empty()
                : Optional.of(new Problem(
                        null,
                        Severity.WAITING,
                        "Waiting",
                        "meanwhile, %s cannot run, and the operator does not react to changes in the observed system"
                                .formatted(String.join(", ", methods))));
    }

    /** A method reports its own failure, and one that is running or waits for a running one is not stuck. */
    private static boolean isSuspended(Step step, StepScope scope) {
        return switch (scope.resultOf(step.name())) {
            case null -> true;
            case StepResult.InProgress running -> false;
            case StepResult.Unknown unknown ->
                !step.name().equals(unknown.cause().method())
                        && !(unknown.cause().method() instanceof String source
                                && scope.resultOf(source) instanceof StepResult.InProgress);
            default -> false;
        };
    }

    private static Optional<Problem> describeMissingPermission(PodCauses.Cause cause) {
        return cause.finding() instanceof Finding.Forbidden(String resource)
                ? Optional.of(new Problem(
                        null,
                        Severity.WAITING,
                        Problem.PROGRESSING,
                        "the operator may not list %s, so it cannot tell why %s is not ready; run davit explain"
                                .formatted(resource, Kind.describe(cause.object()))))
                : Optional.empty();
    }
}
