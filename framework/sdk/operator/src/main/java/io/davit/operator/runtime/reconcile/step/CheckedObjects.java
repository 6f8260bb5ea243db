package io.davit.operator.runtime.reconcile.step;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The live objects of a method, which remember their readiness so that the unchanged ones need not be read again. */
public interface CheckedObjects {

    /** Returns the reports on the objects that are not ready. Only objects without a known report are checked. */
    List<Report> check(Function<HasMetadata, Report> check);

    /** Returns the objects that are not known to be ready. */
    Stream<HasMetadata> unready();
}
