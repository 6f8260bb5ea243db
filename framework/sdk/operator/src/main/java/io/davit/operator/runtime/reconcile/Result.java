package io.davit.operator.runtime.reconcile;

import io.davit.operator.runtime.status.Problem;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a method's part of a reconcile came to. */
sealed interface Result {

    /** Objects that are on the server: one, none, or any number. */
    record Objects(List<?> objects) implements Result {}

    /** What an {@code @External} method returned. */
    record Value(@Nullable Object value) implements Result {}

    /** There is no result, and whoever takes it waits. */
    record None(Problem problem) implements Result {}
}
