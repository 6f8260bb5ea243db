package io.davit.test;

import io.davit.operator.Operator;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

/** Proxies the operators of one process, so that an interceptor surrounds every call of their methods. */
record OperatorProxies(MethodInterceptor interceptor) implements BeanPostProcessor {

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        Class<?> type = ClassUtils.getUserClass(bean);
        if (!AnnotatedElementUtils.hasAnnotation(type, Operator.class)) {
            return bean;
        }
        if (!BeanFaults.isOverridable(type)) {
            throw new IllegalArgumentException(
                    "Lifecycles cannot proxy %s, because it is final or has final methods: remove that modifier"
                            .formatted(type.getSimpleName()));
        }
        ProxyFactory factory = new ProxyFactory(bean);
        factory.setProxyTargetClass(true);
        factory.addAdvice(interceptor);
        return factory.getProxy(type.getClassLoader());
    }
}
