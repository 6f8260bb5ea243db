package io.davit.test;

import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.boot.TargetSource;
import io.davit.operator.runtime.connection.HttpClients;
import io.davit.operator.runtime.reconcile.placement.Target;
import io.davit.operator.runtime.reconcile.step.ExternalCallInterceptor;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;

/**
 * The environment in which a process of the application starts.
 *
 * @param url that of the process's proxy, which requires the token
 * @param localClients reach the same proxy without the network
 * @param operatorProxies null if the calls of operators are not intercepted
 */
record ProcessEnvironment(
        ApplicationUnderFaults application,
        String namespace,
        String url,
        String token,
        HttpClients localClients,
        ExternalCallInterceptor callInterceptor,
        OperatorClock clock,
        @Nullable OperatorProxies operatorProxies,
        List<Target> targets) {

    /** Routes requests through the proxy, with immediate retries. */
    Config config() {
        return new ConfigBuilder(application.config())
                .withMasterUrl(url)
                .withUsername(null)
                .withPassword(null)
                .withOauthTokenProvider(null)
                .withOauthToken(token)
                .withNamespace(namespace)
                .withOnlyHttpWatches(true)
                .withWatchReconnectInterval(5)
                .withRequestRetryBackoffInterval(5)
                .build();
    }

    /**
     * Registers the shared beans. {@link TestProvidedBeans} is registered as a bean, so that it runs after the
     * post-processors that define the test's beans.
     */
    void register(BeanDefinitionRegistry beans) {
        BeanFaults beanFaults = new BeanFaults(application.faultyBeanTypes(), callInterceptor);
        register(beans, BeanFaults.class, () -> beanFaults);
        register(
                beans,
                TestProvidedBeans.class,
                () -> application.externalBeans().processedBy(beanFaults));
        register(beans, ExternalCallInterceptor.class, () -> callInterceptor);
        register(beans, HttpClients.class, () -> HttpClients.localAt(url, localClients));
        register(beans, KubernetesJson.class, application::json).setPrimary(true);
        TargetSource targetSource = clients -> targets;
        register(beans, TargetSource.class, () -> targetSource).setPrimary(true);
        if (operatorProxies != null) {
            register(beans, OperatorProxies.class, () -> operatorProxies);
        }
    }

    private static RootBeanDefinition register(BeanDefinitionRegistry beans, Class<?> type, Supplier<?> bean) {
        RootBeanDefinition definition = new RootBeanDefinition(type);
        definition.setInstanceSupplier(bean);
        beans.registerBeanDefinition("davitTest" + type.getSimpleName(), definition);
        return definition;
    }
}
