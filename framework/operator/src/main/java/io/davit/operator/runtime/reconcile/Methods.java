package io.davit.operator.runtime.reconcile;

import io.davit.operator.plan.Step;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** Calls the annotated methods of a bean. */
public final class Methods {

    private final Class<?> type;
    private final Object bean;

    /** @param type the bean's own class, whatever proxies there are around it */
    public Methods(Class<?> type, Collection<Step> steps, Object bean) {
        this.type = type;
        this.bean = bean;
        steps.forEach(step -> step.method().setAccessible(true));
    }

    /** What the method returns; what it throws is thrown as it is. */
    public @Nullable Object call(Step step, Object[] arguments) throws Exception {
        for (Object argument : arguments) {
            UnreadableObjects.reject(argument);
        }
        Method method = step.method();
        try {
            return method.invoke(bean, arguments);
        } catch (InvocationTargetException e) {
            switch (e.getCause()) {
                case Exception thrown -> throw thrown;
                case Error thrown -> throw thrown;
                case null, default -> throw e;
            }
        }
    }

    /** As messages name it: {@code WebPages.html}. */
    public String describe(Step step) {
        return type.getSimpleName() + "." + step.name();
    }
}
