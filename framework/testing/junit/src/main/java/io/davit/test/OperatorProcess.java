package io.davit.test;

import io.davit.operator.runtime.Operators;
import io.davit.operator.runtime.cluster.OperatorCluster;
import io.davit.test.fault.ApiProxy;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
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

    /** Returns when the context has started; its operators may need a moment more. */
    static OperatorProcess start(PreparedProcess preparedProcess, ProcessEnvironment environment, ApiProxy proxy) {
        ConfigurableApplicationContext context = preparedProcess.start(environment);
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
        PreparedProcess.close(context);
        proxy.close();
    }
}
