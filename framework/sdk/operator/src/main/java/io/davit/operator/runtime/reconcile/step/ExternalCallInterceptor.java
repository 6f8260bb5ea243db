package io.davit.operator.runtime.reconcile.step;

import io.davit.operator.cache.Key;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Surrounds each call of an operator method that acts outside the cluster. Fault exploration injects failures with it. */
@FunctionalInterface
public interface ExternalCallInterceptor {

    ExternalCallInterceptor NONE = (method, resource, call) -> call.call();

    /** @param method such as {@code Accounts.account} */
    @Nullable
    Object intercept(String method, Key resource, Callable<@Nullable Object> call) throws Exception;
}
