package io.davit.apiserver.tracing;

import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A trace span for a request or a part of one. */
public abstract class Span {

    /** The no-op span. */
    public static final Span NONE = new Span() {
        @Override
        public Span startClientSpan(String name) {
            return this;
        }

        @Override
        public void injectHeaders(BiConsumer<String, String> headerSetter) {
            // nothing to propagate
        }

        @Override
        public void end(int code) {
            // nothing to export
        }
    };

    /** Inherited by child threads. */
    private static final InheritableThreadLocal<@Nullable Span> CURRENT = new InheritableThreadLocal<>();

    /** Returns the current thread's span. */
    public static Span current() {
        Span current = CURRENT.get();
        return current == null ? NONE : current;
    }

    /** Runs the work with this as the current span. */
    public final <T> T runInScope(Supplier<T> work) {
        if (this == NONE) {
            return work.get();
        }
        CURRENT.set(this);
        try {
            return work.get();
        } finally {
            CURRENT.remove();
        }
    }

    /** Starts a child span for a call to another server. */
    public abstract Span startClientSpan(String name);

    /** Propagates the trace context in headers. */
    public abstract void injectHeaders(BiConsumer<String, String> headerSetter);

    /**
     * @param code the HTTP status code; 0 if there was no response
     */
    public abstract void end(int code);
}
