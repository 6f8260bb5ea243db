package io.davit.test;

import java.util.List;

/** Operators were refused something that they asked for. */
final class MissingRights extends AssertionError {

    private static final long serialVersionUID = 1;

    /** @param refusals a sentence each */
    MissingRights(List<String> refusals) {
        super("the operators lack permissions:\n  " + String.join("\n  ", refusals));
    }
}
