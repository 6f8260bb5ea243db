package io.davit.operator.runtime.workqueue;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.event.SecretMask;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/** Identifies a reconciliation in SLF4J's mapped diagnostic context (MDC), and gives it a {@link SecretMask}. */
public final class LogContext {

    private LogContext() {}

    /** Runs a reconciliation with a new ID. */
    static void runWithReconcileContext(String controller, @Nullable String kind, Key key, Runnable reconciliation) {
        Map<String, String> context = new HashMap<>();
        context.put("controller", controller);
        context.put("kind", kind == null ? controller : kind);
        if (key.namespace() != null) {
            context.put("namespace", key.namespace());
        }
        context.put("name", key.name());
        context.put(
                "reconcileID",
                HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong()));
        SecretMask.runWithNewMask(() -> runWithContext(context, reconciliation));
    }

    /** Returns a task that runs with the current thread's context on any thread. */
    public static Runnable propagate(Runnable task) {
        Map<String, String> context = MDC.getCopyOfContextMap();
        return context == null ? task : SecretMask.propagate(() -> runWithContext(context, task));
    }

    private static void runWithContext(Map<String, String> context, Runnable task) {
        Map<String, String> previous = MDC.getCopyOfContextMap();
        MDC.setContextMap(context);
        try {
            task.run();
        } finally {
            if (previous == null) {
                MDC.clear();
            } else {
                MDC.setContextMap(previous);
            }
        }
    }
}
