package io.davit.apiserver.tracing;

import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A request in a trace, or a part of one. */
public abstract class Span {

    /** It is in no trace. */
    public static final Span NONE = new Span() {
        @Override
        public Span call(String name) {
            return this;
        }

        @Override
        public void handOn(BiConsumer<String, String> header) {
            // the other server learns nothing
        }

        @Override
        public void end(int code) {
            // nobody is told
        }
    };

    /** Threads that one starts work on the same. */
    private static final InheritableThreadLocal<@Nullable Span> CURRENT = new InheritableThreadLocal<>();

    /** What this thread works on. */
    public static Span current() {
        Span current = CURRENT.get();
        return current == null ? NONE : current;
    }

    /** Does the work as a part of this. */
    public final <T> T during(Supplier<T> work) {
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

    /** Another server is called. */
    public abstract Span call(String name);

    /** Tells another server of the trace, by headers. */
    public abstract void handOn(BiConsumer<String, String> header);

    /** @param code of the HTTP answer; 0 when there was none */
    public abstract void end(int code);
}
