package io.davit.test;

import java.util.List;

/** Thrown if the API server denied an operator's request. */
final class MissingPermissionsError extends AssertionError {

    private static final long serialVersionUID = 1;

    /**
     * @param rejections one message per denial
     */
    MissingPermissionsError(List<String> rejections) {
        super("the operators lack permissions:\n  " + String.join("\n  ", rejections));
    }
}
