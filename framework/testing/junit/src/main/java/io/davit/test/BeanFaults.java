package io.davit.test;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.reconcile.step.ExternalCallInterceptor;
import io.davit.test.fault.Write;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.SingletonTargetSource;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.util.ReflectionUtils;

/** Proxies the beans of {@link ExploreFaults#atCallsOf} in one process, so that each of their calls is an external call. */
final class BeanFaults implements BeanPostProcessor {

    /** A bean does not know for which resource it is called. */
    private static final Key ANY_RESOURCE = new Key(null, "*");

    private final List<Class<?>> types;
    private final ExternalCallInterceptor interceptor;
    private volatile boolean started;
    private volatile @Nullable Thread shutdownThread;

    BeanFaults(List<Class<?>> types, ExternalCallInterceptor interceptor) {
        this.types = types;
        this.interceptor = interceptor;
    }

    static boolean isCallOf(Class<?> type, Write write) {
        return write.kind().startsWith(type.getSimpleName() + ".");
    }

    /** Calls during startup are exempt, because a run in a reused process lacks them. */
    void afterStartup() {
        started = true;
    }

    /** Exempts this thread, whose destruction callbacks would block in a crashed process. */
    void beforeShutdown() {
        shutdownThread = Thread.currentThread();
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        return types.stream()
                .filter(type -> type.isInstance(bean))
                .findFirst()
                .map(type -> proxy(type, bean))
                .orElse(bean);
    }

    private Object proxy(Class<?> type, Object bean) {
        if (!type.isInterface() && !isOverridable(type)) {
            throw new IllegalArgumentException(
                    "@ExploreFaults(atCallsOf) cannot proxy %s, because it is final or has final methods: remove that modifier, or name an interface"
                            .formatted(type.getSimpleName()));
        }
        ProxyFactory factory = new ProxyFactory(bean);
        // The proxy extends the named type, because a fake's methods may declare fewer exceptions.
        factory.setTargetSource(new SingletonTargetSource(bean) {
            @Override
            public Class<?> getTargetClass() {
                return type;
            }
        });
        factory.setProxyTargetClass(!type.isInterface());
        factory.addAdvice((MethodInterceptor) call -> intercept(type, call));
        return factory.getProxy(bean.getClass().getClassLoader());
    }

    static boolean isOverridable(Class<?> type) {
        return !Modifier.isFinal(type.getModifiers())
                && Stream.of(ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS))
                        .map(Method::getModifiers)
                        .noneMatch(each ->
                                Modifier.isFinal(each) && !Modifier.isStatic(each) && !Modifier.isPrivate(each));
    }

    private @Nullable Object intercept(Class<?> type, MethodInvocation call) throws Throwable {
        Method method = call.getMethod();
        if (!started || Thread.currentThread().equals(shutdownThread) || ReflectionUtils.isObjectMethod(method)) {
            return call.proceed();
        }
        try {
            return interceptor.intercept(
                    type.getSimpleName() + "." + method.getName(), ANY_RESOURCE, () -> proceed(call));
        } catch (ExecutionException thrownByBean) {
            throw Objects.requireNonNull(thrownByBean.getCause());
        } catch (IOException injected) {
            return fail(method, injected);
        }
    }

    private static @Nullable Object proceed(MethodInvocation call) throws ExecutionException {
        try {
            return call.proceed();
        } catch (Throwable e) {
            throw new ExecutionException(e);
        }
    }

    /** Reports a network error as the method would. Its other exceptions may have a meaning, such as "not found". */
    private static Object fail(Method method, IOException cause) throws IOException, SQLException {
        if (method.getReturnType() != Object.class
                && method.getReturnType().isAssignableFrom(CompletableFuture.class)) {
            return CompletableFuture.failedFuture(cause);
        }
        if (ReflectionUtils.declaresException(method, cause.getClass())) {
            throw cause;
        }
        if (ReflectionUtils.declaresException(method, SQLException.class)) {
            throw new SQLException(cause.getMessage(), "08006", cause); // connection failure
        }
        throw new UncheckedIOException(cause);
    }
}
