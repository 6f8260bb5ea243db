package io.davit.admin.audit;

import java.util.function.Function;

/**
 * One check in the production checklist.
 *
 * @param id the ID used in {@code --skip}, JSON and SARIF; stable across releases
 */
record Check(String id, String title, Function<Cluster, Outcome> evaluator) {

    /** Creates a check that can only be answered manually. */
    static Check manual(String id, String title, String question, String command) {
        return new Check(id, title, _ -> new Outcome.Manual(question, command));
    }
}
