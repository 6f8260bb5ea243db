package io.davit.operator.plan;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The asynchronous return types of methods with side effects. Reactor is optional, so its types are matched by name. */
public final class AsyncResults {
    private static final String MONO_CLASS = "reactor.core.publisher.Mono";

    private static final Set<String> UNSUPPORTED_ASYNC_TYPES = Set.of(
            "java.util.concurrent.Flow$Publisher",
            "org.reactivestreams.Publisher",
            "io.reactivex.rxjava3.core.CompletableSource",
            "io.reactivex.rxjava3.core.MaybeSource",
            "io.reactivex.rxjava3.core.ObservableSource",
            "io.reactivex.rxjava3.core.SingleSource",
            "io.smallrye.mutiny.Uni",
            "io.vertx.core.Future",
            "kotlinx.coroutines.Job",
            "kotlinx.coroutines.flow.Flow");

    private AsyncResults() {}

    /** Returns whether the type stands for one value that {@link #await} can wait for. */
    public static boolean isAwaitable(Class<?> type) {
        return Future.class.isAssignableFrom(type)
                || CompletionStage.class.isAssignableFrom(type)
                || findMonoType(type).isPresent();
    }

    /** Returns whether the type is an asynchronous result that cannot be awaited. */
    static boolean isUnsupported(Class<?> type) {
        return !isAwaitable(type) && supertypes(type).map(Class::getName).anyMatch(UNSUPPORTED_ASYNC_TYPES::contains);
    }

    /** Returns the value of an asynchronous result, and any other result as it is. An interrupt cancels the work. */
    public static @Nullable Object await(@Nullable Object result) throws Exception {
        if (result == null || !isAwaitable(result.getClass())) {
            return result;
        }
        Future<?> future = switch (result) {
            case Future<?> plain when !(plain instanceof CompletableFuture) -> plain;
            case CompletionStage<?> stage -> stage.toCompletableFuture();
            default ->
                (Future<?>) findMonoType(result.getClass())
                        .orElseThrow()
                        .getMethod("toFuture")
                        .invoke(result);
        };
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        } catch (InterruptedException e) {
            future.cancel(true);
            throw e;
        }
    }

    private static Optional<Class<?>> findMonoType(Class<?> type) {
        return supertypes(type)
                .filter(each -> each.getName().equals(MONO_CLASS))
                .findFirst();
    }

    private static Stream<Class<?>> supertypes(Class<?> type) {
        Stream<Class<?>> parents =
                Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
        return Stream.concat(Stream.of(type), parents.flatMap(AsyncResults::supertypes));
    }
}
