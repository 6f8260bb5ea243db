package io.davit.app.audit;

import java.util.List;
import java.util.stream.Stream;

/** What the audit found out about one point. */
sealed interface Outcome {

    /** The objects show that the point is followed. */
    record Passed(String evidence) implements Outcome {}

    /** The objects show that it is not. */
    record Failed(List<Finding> findings) implements Outcome {}

    /** Objects cannot show it: a person has to answer. */
    record Question(String question, String command) implements Outcome {}

    /** Something that the point depends on could not be read. */
    record Unknown(String reason, String command) implements Outcome {}

    /** The user has left the point out. */
    record Skipped() implements Outcome {}

    /** The findings, or the other outcome if there are none. */
    static Outcome of(Stream<Finding> findings, Outcome otherwise) {
        List<Finding> all = findings.toList();
        return all.isEmpty() ? otherwise : new Failed(all);
    }

    static Outcome of(Stream<Finding> findings, String evidence) {
        return of(findings, new Passed(evidence));
    }

    static Outcome failed(String message, String command) {
        return new Failed(List.of(Finding.ofCluster(message, command)));
    }

    /** The word for it in reports. */
    default String status() {
        return switch (this) {
            case Passed _ -> "pass";
            case Failed _ -> "fail";
            case Question _ -> "question";
            case Unknown _ -> "unknown";
            case Skipped _ -> "skipped";
        };
    }
}
