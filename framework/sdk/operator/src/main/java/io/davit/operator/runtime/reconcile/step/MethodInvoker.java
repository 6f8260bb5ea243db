package io.davit.operator.runtime.reconcile.step;

import io.davit.operator.Done;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.AsyncResults;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.apply.InvalidResultException;
import io.davit.operator.runtime.leaderelection.LeaderCallGuard;
import io.davit.operator.runtime.metrics.MethodTimer;
import io.davit.operator.runtime.state.StateAnnotation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collection;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Calls the annotated methods of a bean. */
public final class MethodInvoker {

    private final Class<?> beanClass;
    private final Object bean;
    private final UnaryOperator<HasMetadata> resourceCopier;
    private final LeaderCallGuard leaderGuard;
    private final ExternalCallInterceptor interceptor;
    private final MethodTimer timer;

    /**
     * @param beanClass the bean's target class, without proxies
     */
    public MethodInvoker(Class<?> beanClass, Collection<Step> steps, Object bean) {
        this(
                beanClass,
                steps,
                bean,
                UnaryOperator.identity(),
                new LeaderCallGuard(() -> true),
                ExternalCallInterceptor.NONE,
                MethodTimer.NONE);
    }

    /**
     * @param resourceCopier creates the copy of the resource that each call receives
     * @param leaderGuard runs the methods that act outside the cluster
     */
    public MethodInvoker(
            Class<?> beanClass,
            Collection<Step> steps,
            Object bean,
            UnaryOperator<HasMetadata> resourceCopier,
            LeaderCallGuard leaderGuard,
            ExternalCallInterceptor interceptor,
            MethodTimer timer) {
        this.timer = timer;
        this.interceptor = interceptor;
        this.resourceCopier = resourceCopier;
        this.leaderGuard = leaderGuard;
        this.beanClass = beanClass;
        this.bean = bean;
        steps.forEach(step -> step.method().setAccessible(true));
    }

    /**
     * Invokes the method. Exceptions and {@code OutOfMemoryError} propagate unchanged; other errors are wrapped in an
     * exception.
     */
    public @Nullable Object call(Step step, Object[] resolved) throws Exception {
        return call(step, resolved, this::copy);
    }

    private @Nullable Object call(Step step, Object[] resolved, UnaryOperator<HasMetadata> copier) throws Exception {
        UnreadableObjects.requireReadable(Arrays.asList(resolved));
        Object[] arguments = resolved.clone();
        if (arguments[0] instanceof HasMetadata resource) {
            arguments[0] = copier.apply(resource);
        }
        return step.role().hasSideEffects()
                ? leaderGuard.<@Nullable Object>callAsLeader(() -> interceptor.intercept(
                        qualifiedName(step), Key.of((HasMetadata) arguments[0]), () -> invokeTimed(step, arguments)))
                : invokeTimed(step, arguments);
    }

    /** The time includes the wait for an asynchronous result. */
    private @Nullable Object invokeTimed(Step step, Object[] arguments) throws Exception {
        return timer.<@Nullable Object>time(step.name(), () -> {
            Object result = invoke(step.method(), arguments);
            return step.role() == Role.OBSERVED || step.role().hasSideEffects() ? AsyncResults.await(result) : result;
        });
    }

    public MethodTimer timer() {
        return timer;
    }

    /** Like {@link #call}, but returns {@link Done} for a method without a result, and rejects any other null. */
    public Object callForValue(Arguments arguments) throws Exception {
        return requireValue(arguments.step(), call(arguments.step(), arguments.toArray()));
    }

    /** Calls a method on the reconciliation's thread, with the scope's copy of the resource. */
    public Object callForValue(Arguments arguments, StepScope scope) throws Exception {
        return requireValue(
                arguments.step(), call(arguments.step(), arguments.toArray(), any -> scope.copyOfResource(this::copy)));
    }

    /** Runs the step of a method that only computes a value. */
    public StepOutcome compute(Arguments arguments, StepScope scope) throws Exception {
        return StepOutcome.of(new StepResult.Value(callForValue(arguments, scope), arguments.permit()));
    }

    private Object requireValue(Step step, @Nullable Object value) {
        if (step.isVoid() || step.role() == Role.CLEANUP) {
            return Done.INSTANCE;
        }
        if (value == null) {
            throw InvalidResultException.forNull(qualifiedName(step));
        }
        return value;
    }

    /** A method that copies the resource's annotations, for example to a pod template, must not pass on the state. */
    @SuppressWarnings("ReferenceEquality")
    private HasMetadata copy(HasMetadata cached) {
        HasMetadata copied = resourceCopier.apply(cached);
        if (copied != cached) {
            copied.getMetadata().setAnnotations(StateAnnotation.annotationsWithoutState(copied.getMetadata()));
        }
        return copied;
    }

    private @Nullable Object invoke(Method method, Object[] arguments) throws Exception {
        try {
            return method.invoke(bean, arguments);
        } catch (InvocationTargetException e) {
            switch (e.getCause()) {
                case Exception thrown -> throw thrown;
                case OutOfMemoryError thrown -> throw thrown;
                case Error thrown -> throw new MethodError(thrown);
                case null, default -> throw e;
            }
        }
    }

    /** Returns the method's name for messages, such as {@code WebPages.html}. */
    public String qualifiedName(Step step) {
        return beanClass.getSimpleName() + "." + step.name();
    }
}
