package io.davit.operator.client;

import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.boot.OperatorAutoConfiguration;
import io.davit.operator.runtime.boot.OperatorProperties;
import io.davit.operator.runtime.controller.Cluster;
import io.davit.operator.runtime.controller.Controller;
import io.davit.operator.runtime.controller.ControllerSource;
import io.davit.operator.runtime.watch.Key;
import io.fabric8.kubernetes.client.KubernetesClient;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/** Provides the {@link ClusterClient} bean and runs the {@link ResourceController} beans. */
@AutoConfiguration(after = OperatorAutoConfiguration.class)
@ConditionalOnBean(KubernetesJson.class)
final class ClientAutoConfiguration {

    /** Lazy, so that an application without operators starts without a cluster. */
    @Bean
    @Lazy
    @ConditionalOnMissingBean
    ClusterClient davitClusterClient(KubernetesClient client, KubernetesJson json, OperatorProperties properties) {
        return new ClusterClient(new ApiClient(client, json, properties.requestTimeout()));
    }

    @Bean
    ControllerSource davitResourceControllers(ObjectProvider<ResourceController> controllers) {
        return () -> controllers.orderedStream().map(Adapter::new);
    }

    private record Adapter(ResourceController controller) implements Controller {

        @Override
        public String name() {
            return controller.name();
        }

        @Override
        public Reconcile start(Cluster cluster) {
            cluster.watch(controller.kind(), Key::of);
            ClusterClient client = new ClusterClient(cluster.api());
            return key -> new Next(controller.reconcile(client, key.namespace(), key.name()));
        }
    }
}
