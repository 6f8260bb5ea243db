package io.davit.operator.runtime.boot;

import io.davit.operator.runtime.Operators;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.explain.ExplainServer;
import io.davit.operator.runtime.explain.ResourceReport;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.context.annotation.Bean;

/** Auto-configuration of the listener from which {@code davit explain} reads the recent reconciliations. */
@AutoConfiguration(after = OperatorAutoConfiguration.class)
@ConditionalOnBean(Operators.class)
@RegisterReflectionForBinding(ResourceReport.class)
final class ExplainAutoConfiguration {

    @Bean
    ExplainServer davitExplainServer(
            OperatorProperties properties, OperatorMode mode, Operators operators, KubernetesJson json) {
        ExplainServer server = new ExplainServer(operators::reports, json.mapper());
        if (mode == OperatorMode.ENABLED && properties.explainPort() != 0) {
            server.listen(properties.explainPort());
        }
        return server;
    }
}
