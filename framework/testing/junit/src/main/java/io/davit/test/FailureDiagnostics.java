package io.davit.test;

import io.davit.operator.runtime.status.Problem;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects diagnostics for a failed test: the object's state, other objects that are not ready, and recent Events. */
final class FailureDiagnostics {

    private static final int MAX_EVENTS = 5;
    private static final int MAX_NAMES = 10;
    private static final int MAX_EXPLANATIONS = 3;
    private static final int MAX_LINES = 60;

    private final TestRun testRun;
    private final GenericResourceClient genericClient;

    FailureDiagnostics(TestRun testRun) {
        this.testRun = testRun;
        this.genericClient = testRun.objectAccess();
    }

    /** Returns the lines to append to a failure message. */
    String describe(ObjectRef objectRef) {
        StringJoiner joiner = new StringJoiner("\n", "\n", "").setEmptyValue("");
        try {
            GenericKubernetesResource object = genericClient.resource(objectRef).get();
            joiner.add(object == null ? describeOtherObjects(objectRef) : toYaml(object));
            Optional.ofNullable(objectRef.namespace())
                    .flatMap(testRun.operators()::explainUnwatched)
                    .ifPresent(joiner::add);
            List<ObjectRef> explained = testRun.operators().explain(objectRef).isPresent()
                    ? List.of(objectRef)
                    : recentlyAppliedResources();
            formatExplanations(explained).forEach(joiner::add);
            describeNotReady(objectRef, explained).ifPresent(joiner::add);
            describeEvents(objectRef.namespace()).ifPresent(joiner::add);
        } catch (KubernetesClientException e) {
            joiner.add("the cluster could not be queried either: " + e.getMessage());
        }
        return joiner.toString();
    }

    /** Lists the existing objects of a kind. */
    String describeOtherObjects(ObjectRef objectRef) {
        List<String> names =
                genericClient
                        .resources(objectRef.apiVersion(), objectRef.kind(), objectRef.namespace())
                        .list()
                        .getItems()
                        .stream()
                        .map(each -> each.getMetadata().getName())
                        .sorted()
                        .toList();
        String location = objectRef.namespace() == null ? "" : " in namespace " + objectRef.namespace();
        if (names.isEmpty()) {
            return "There is no " + objectRef.kind() + location;
        }
        String more = names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "";
        return "Existing " + objectRef.kind() + " objects" + location + ": "
                + names.stream().limit(MAX_NAMES).collect(Collectors.joining(", ")) + more;
    }

    /** Describes the operators' last actions, for the message that they are still busy. */
    String describeOperators() {
        return formatExplanations(recentlyAppliedResources())
                .map(account -> "\n" + account)
                .collect(Collectors.joining());
    }

    /** Returns the first of the test's resources that is in a write loop. */
    Optional<String> findWriteLoop() {
        return testRun.appliedObjects().allOldestFirst().stream()
                .flatMap(resource -> testRun.operators().explain(resource).stream())
                .flatMap(last -> last.waitingFor().stream())
                .filter(problem -> problem.reason().equals("WriteLoop"))
                .map(Problem::message)
                .findFirst();
    }

    private Stream<String> formatExplanations(List<ObjectRef> resources) {
        return Stream.concat(
                testRun
                        .operators()
                        .startupProblem()
                        .map(problem -> "The operators have not started: " + problem)
                        .stream(),
                resources.stream()
                        .flatMap(resource -> testRun.operators().explain(resource).stream())
                        .map(ExplanationFormat::format));
    }

    /** The operators' resources that the test applied last. */
    private List<ObjectRef> recentlyAppliedResources() {
        return testRun.appliedObjects().allOldestFirst().reversed().stream()
                .filter(each -> testRun.operators().explain(each).isPresent())
                .limit(MAX_EXPLANATIONS)
                .toList();
    }

    private Optional<String> describeNotReady(ObjectRef except, List<ObjectRef> explained) {
        String all = testRun.appliedObjects().allOldestFirst().stream()
                .filter(objectRef -> !objectRef.equals(except) && !explained.contains(objectRef))
                .flatMap(objectRef ->
                        Optional.ofNullable(genericClient.resource(objectRef).get()).stream())
                .flatMap(object -> ReadyCondition.findCurrent(object).stream()
                        .filter(ready -> !ready.isTrue())
                        .map(ready -> "\n  " + ObjectRef.of(object) + ": " + ready))
                .collect(Collectors.joining());
        return all.isEmpty() ? Optional.empty() : Optional.of("Also not ready:" + all);
    }

    private Optional<String> describeEvents(@Nullable String namespace) {
        var all = namespace == null
                ? genericClient.client().v1().events().inAnyNamespace()
                : genericClient.client().v1().events().inNamespace(namespace);
        String last = all.list().getItems().stream()
                .sorted(Comparator.comparing(FailureDiagnostics::eventTime).reversed())
                .limit(MAX_EVENTS)
                .map(each -> "\n  %s %s %s %s: %s"
                        .formatted(
                                each.getType(),
                                each.getInvolvedObject().getKind(),
                                each.getInvolvedObject().getName(),
                                each.getReason(),
                                each.getMessage()))
                .collect(Collectors.joining());
        return last.isEmpty() ? Optional.empty() : Optional.of("Last Events:" + last);
    }

    private static String eventTime(Event event) {
        return Objects.requireNonNullElse(
                event.getLastTimestamp(), event.getMetadata().getCreationTimestamp());
    }

    private String toYaml(GenericKubernetesResource object) {
        object.getMetadata().setManagedFields(null);
        if (object.getKind().equals("Secret")) {
            object.getAdditionalProperties().computeIfPresent("data", (name, data) -> ((Map<?, ?>) data).keySet());
        }
        List<String> lines =
                genericClient.serialization().asYaml(object).lines().toList();
        String more = lines.size() > MAX_LINES ? "\n…" : "";
        return lines.stream().limit(MAX_LINES).collect(Collectors.joining("\n")) + more;
    }
}
