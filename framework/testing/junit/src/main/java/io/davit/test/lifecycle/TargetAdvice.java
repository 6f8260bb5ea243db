package io.davit.test.lifecycle;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs the commands with which the operator offers to move a resource, or to give up one of its targets. */
final class TargetAdvice {

    static final String MOVE = "davit.io/move-to";
    private static final String ABANDON = "davit.io/abandon-target";

    /** A restored resource may need one confirmation to select the target of its objects, and one for a second copy. */
    private static final int MAX_CONFIRMATIONS = 3;

    private final Installation installation;
    private final Journal journal;
    private final List<String> confirmations = new ArrayList<>();

    TargetAdvice(Installation installation, Journal journal) {
        this.installation = installation;
        this.journal = journal;
    }

    Optional<String> confirmMove() {
        return findOffer(MOVE).map(value -> {
            journal.add(new Journal.MoveConfirmed(SimulatedTarget.named(value.split("/", -1)[1])));
            confirmations.add(value);
            return annotate("an administrator", MOVE, value);
        });
    }

    Optional<String> abandonTarget() {
        return findOffer(ABANDON).map(value -> annotate("an administrator", ABANDON, value));
    }

    /** Returns whether a target was given up, and the operator may not have used that confirmation yet. */
    boolean isAbandoning() {
        return installation.state().findLeftBehind().isPresent()
                && installation
                        .resource()
                        .filter(it -> it.annotations().has(ABANDON))
                        .isPresent();
    }

    /** Sets the first confirmation again, as a manifest in Git would after the resource has moved back. */
    Optional<String> repeatConfirmation() {
        return confirmations.size() < 2
                ? Optional.empty()
                : Optional.of(annotate("an old manifest", MOVE, confirmations.getFirst()));
    }

    /** Confirms moves until the resource is at rest in its target, or the operator offers none. */
    void follow(Consumer<String> trace) {
        for (int count = 0; count < MAX_CONFIRMATIONS; count++) {
            installation.advanceUntil(() -> findOffer(MOVE).isPresent()
                    || (installation.isAtRest()
                            && installation.state().findLeftBehind().isEmpty()));
            Optional<String> confirmation = confirmMove();
            if (confirmation.isEmpty()) {
                return;
            }
            trace.accept(confirmation.get());
        }
    }

    /** Returns the value in a command of the last reconciliation, unless the resource has it already. */
    private Optional<String> findOffer(String annotation) {

        return installation
                .resource()
                .flatMap(resource -> installation.problems().stream()
                        .flatMap(problem -> offersIn(problem.message(), annotation))
                        .filter(value -> !value.equals(
                                resource.annotations().path(annotation).asText()))
                        .findFirst());
    }

    static Stream<String> offersIn(String message, String annotation) {
        return Pattern.compile(Pattern.quote(annotation) + "=([-/,\\w]+)")
                .matcher(message)
                .results()
                .map(match -> match.group(1));
    }

    private String annotate(String who, String annotation, String value) {
        Surroundings.patch(installation.resourceClient(), annotation, value);
        return who + " sets " + annotation + "=" + value;
    }
}
