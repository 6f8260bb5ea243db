package io.davit.admin.audit;

import java.util.List;
import java.util.stream.Stream;

/** The outcome of one check. */
sealed interface Outcome {

    /** The cluster's objects satisfy the check. */
    record Passed(String evidence) implements Outcome {}

    /** The cluster's objects violate the check. */
    record Failed(List<Finding> findings) implements Outcome {}

    /** The check cannot be automated and must be answered manually. */
    record Manual(String question, String command) implements Outcome {}

    /** A resource that the check needs could not be read. */
    record Unknown(String reason, String command) implements Outcome {}

    /** The user skipped the check. */
    record Skipped() implements Outcome {}

    /** Returns a failure with the findings, or {@code fallback} if there are none. */
    static Outcome of(Stream<Finding> findings, Outcome fallback) {
        List<Finding> all = findings.toList();
        return all.isEmpty() ? fallback : new Failed(all);
    }

    static Outcome of(Stream<Finding> findings, String evidence) {
        return of(findings, new Passed(evidence));
    }

    static Outcome failed(String message, String command) {
        return new Failed(List.of(Finding.ofCluster(message, command)));
    }

    /** Returns the status shown in reports. */
    default String status() {
        return switch (this) {
            case Passed _ -> "pass";
            case Failed _ -> "fail";
            case Manual _ -> "question";
            case Unknown _ -> "unknown";
            case Skipped _ -> "skipped";
        };
    }
}
