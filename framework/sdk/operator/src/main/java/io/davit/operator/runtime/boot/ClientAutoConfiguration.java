package io.davit.operator.runtime.boot;

import io.davit.operator.client.ClusterClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.fabric8.kubernetes.client.KubernetesClient;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Primary;

/** Provides the client beans that depend on those of other auto-configurations. */
@AutoConfiguration(after = OperatorAutoConfiguration.class)
@ConditionalOnBean(KubernetesJson.class)
final class ClientAutoConfiguration {

    /** Primary, so that the application's beans work in the cluster of its operators. */
    @Bean(destroyMethod = "")
    @Lazy
    @Primary
    @Conditional(OnLibraryClientCondition.class)
    KubernetesClient davitKubernetesClient(DefaultCluster cluster) {
        return cluster.client();
    }

    /** Lazy, so that an application without operators starts without a cluster. */
    @Bean
    @Lazy
    @ConditionalOnMissingBean
    ClusterClient davitClusterClient(DefaultCluster cluster) {
        return cluster.applicationClusterClient();
    }
}
