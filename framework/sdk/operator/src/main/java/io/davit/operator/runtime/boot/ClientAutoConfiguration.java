package io.davit.operator.runtime.boot;

import io.davit.operator.client.ClusterClient;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.fabric8.kubernetes.client.KubernetesClient;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/** Provides the {@link ClusterClient} bean. */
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
}
