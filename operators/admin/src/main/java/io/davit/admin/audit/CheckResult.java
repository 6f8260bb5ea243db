package io.davit.admin.audit;

import java.util.List;
import java.util.Optional;

/** A check and its outcome. */
record CheckResult(String category, Check check, Outcome outcome) {

    List<Finding> findings() {
        return outcome instanceof Outcome.Failed failed ? failed.findings() : List.of();
    }

    /** Returns a one-line summary of the outcome. */
    String message() {
        return switch (outcome) {
            case Outcome.Passed passed -> passed.evidence();
            case Outcome.Failed failed ->
                failed.findings().size() + (failed.findings().size() == 1 ? " finding" : " findings");
            case Outcome.Manual request -> request.question();
            case Outcome.Unknown unknown -> unknown.reason();
            case Outcome.Skipped _ -> "skipped by --skip";
        };
    }

    /** Returns the suggested command for a manual or unknown check. Findings carry their own commands. */
    Optional<String> suggestedCommand() {
        return switch (outcome) {
            case Outcome.Manual request -> Optional.of(request.command());
            case Outcome.Unknown unknown -> Optional.of(unknown.command());
            case Outcome.Passed _, Outcome.Failed _, Outcome.Skipped _ -> Optional.empty();
        };
    }
}
