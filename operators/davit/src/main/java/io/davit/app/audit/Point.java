package io.davit.app.audit;

import java.util.function.Function;

/**
 * A point of the checklist.
 *
 * @param id its name in {@code --skip}, JSON and SARIF, which later releases keep
 */
record Point(String id, String title, Function<Cluster, Outcome> check) {

    /** A point that no object can show. */
    static Point question(String id, String title, String question, String command) {
        return new Point(id, title, _ -> new Outcome.Question(question, command));
    }
}
