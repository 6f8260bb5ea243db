package io.davit.test;

import io.davit.operator.runtime.Operators;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.cluster.OperatorCluster;
import io.davit.operator.runtime.connection.HttpClients;
import io.davit.operator.runtime.connection.LocalClientFactory;
import io.davit.operator.runtime.reconcile.step.ExternalCallInterceptor;
import io.davit.test.fault.ApiProxy;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * A simulated process of the application that can be crashed: its own application context and its proxy to the API
 * server.
 *
 * @param namespace the namespace that its operators watch
 * @param operators the context's operators
 * @param stateKeySecrets the Secrets whose keys it has cached, kept while its namespace is replaced
 */
record OperatorProcess(
        ConfigurableApplicationContext context,
        String namespace,
        ApiProxy proxy,
        RunningOperators operators,
        List<Secret> stateKeySecrets)
        implements AutoCloseable {

    /**
     * The environment in which a process starts.
     *
     * @param externalBeans the beans that represent external systems and outlive the process
     * @param methodInterceptor surrounds every call of an operator's methods, if there is one
     */
    record ProcessEnvironment(
            String namespace,
            Config config,
            HttpClients httpClients,
            KubernetesJson json,
            TestProvidedBeans externalBeans,
            List<Class<?>> faultyBeanTypes,
            ExternalCallInterceptor callInterceptor,
            @Nullable MethodInterceptor methodInterceptor) {

        /** Routes requests through the proxy, with immediate retries. */
        ProcessEnvironment withProxy(ApiProxy proxy) {
            Config config = new ConfigBuilder(this.config)
                    .withMasterUrl(proxy.url())
                    .withUsername(null)
                    .withPassword(null)
                    .withOauthTokenProvider(null)
                    .withOauthToken(proxy.token())
                    .withNamespace(namespace)
                    .withOnlyHttpWatches(true)
                    .withWatchReconnectInterval(5)
                    .withRequestRetryBackoffInterval(5)
                    .build();
            MethodInterceptor interceptor = methodInterceptor;
            return new ProcessEnvironment(
                    namespace,
                    config,
                    HttpClients.localAt(proxy.url(), each -> new LocalClientFactory(proxy.transport(), each)),
                    json,
                    externalBeans,
                    faultyBeanTypes,
                    proxy::call,
                    interceptor == null ? null : call -> proxy.isDead() ? call.proceed() : interceptor.invoke(call));
        }

        /**
         * Registers the shared beans. {@link TestProvidedBeans} is registered as a bean, so that it runs after the
         * post-processors that define the test's beans.
         */
        void register(BeanDefinitionRegistry beans) {
            BeanFaults beanFaults = new BeanFaults(faultyBeanTypes, callInterceptor);
            beans.registerBeanDefinition(
                    "davitTestBeanFaults", new RootBeanDefinition(BeanFaults.class, () -> beanFaults));
            beans.registerBeanDefinition(
                    "davitTestOutside",
                    new RootBeanDefinition(TestProvidedBeans.class, () -> externalBeans.processedBy(beanFaults)));
            beans.registerBeanDefinition(
                    "davitTestCalls", new RootBeanDefinition(ExternalCallInterceptor.class, () -> callInterceptor));
            if (methodInterceptor instanceof MethodInterceptor interceptor) {
                beans.registerBeanDefinition(
                        "davitTestOperatorProxies",
                        new RootBeanDefinition(OperatorProxies.class, () -> new OperatorProxies(interceptor)));
            }
            beans.registerBeanDefinition(
                    "davitTestHttpClients", new RootBeanDefinition(HttpClients.class, () -> httpClients));
            RootBeanDefinition shared = new RootBeanDefinition(KubernetesJson.class, () -> json);
            shared.setPrimary(true);
            beans.registerBeanDefinition("davitTestJson", shared);
        }
    }

    /** Returns when the context has started; its operators may need a moment more. */
    static OperatorProcess start(PreparedProcess preparedProcess, ProcessEnvironment environment, ApiProxy proxy) {
        ConfigurableApplicationContext context = preparedProcess.start(environment.withProxy(proxy));
        context.getBean(BeanFaults.class).afterStartup();
        return new OperatorProcess(
                context,
                environment.namespace(),
                proxy,
                new ApplicationOperators(context.getBean(Operators.class), SharedCluster.get(), null, false),
                new ArrayList<>());
    }

    /** Returns whether no request or event is in flight between the process and the API server. */
    boolean isIdle() {
        return proxy.isIdle(context.getBean(Operators.class).clusters().stream()
                .flatMapToLong(OperatorCluster::watchResourceVersions));
    }

    /** Returns whether the operators have started and seen every change. */
    boolean cachesMatchServer() {
        Operators running = context.getBean(Operators.class);
        return running.isStarted() && running.clusters().stream().allMatch(OperatorCluster::cachesMatchServer);
    }

    void saveStateKeySecrets(KubernetesClient client) {
        stateKeySecrets.clear();
        client.secrets().inNamespace(namespace).list().getItems().stream()
                .filter(secret -> secret.getMetadata().getName().endsWith(ApiProxy.STATE_KEY))
                .forEach(stateKeySecrets::add);
    }

    void restoreStateKeySecrets(KubernetesClient client) {
        for (Secret key : stateKeySecrets) {
            key.setMetadata(new ObjectMetaBuilder()
                    .withNamespace(namespace)
                    .withName(key.getMetadata().getName())
                    .build());
            client.resource(key).serverSideApply();
        }
    }

    @Override
    public void close() {
        if (context.isActive()) {
            context.getBean(BeanFaults.class).beforeShutdown();
        }
        context.close();
        proxy.close();
    }
}
