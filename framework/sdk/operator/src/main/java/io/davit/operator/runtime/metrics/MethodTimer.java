package io.davit.operator.runtime.metrics;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Observes the calls of an operator's methods. Spring Boot makes a timer of that, and with a tracer also a span. */
public record MethodTimer(String controller, ObservationRegistry registry) {

    public static final MethodTimer NONE = new MethodTimer("", ObservationRegistry.NOOP);

    public <T extends @Nullable Object> T time(String method, Callable<T> call) throws Exception {
        if (registry.isNoop()) {
            return call.call();
        }
        return Observation.createNotStarted("controller.runtime.reconcile.method", registry)
                .contextualName(controller + " " + method)
                .lowCardinalityKeyValue("controller", controller)
                .lowCardinalityKeyValue("method", method)
                .<T, Exception>observeChecked(call::call);
    }

    /** Returns the observation of this thread, which is the parent of the calls that it starts on other threads. */
    public @Nullable Observation currentObservation() {
        return registry.getCurrentObservation();
    }
}
