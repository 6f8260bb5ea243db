package io.davit.standalone;

import io.davit.operator.runtime.boot.ClusterConfigs;
import io.davit.operator.runtime.boot.OperatorAutoConfiguration;
import io.davit.operator.runtime.boot.OperatorProperties;
import io.davit.operator.runtime.boot.StartFailure;
import io.davit.standalone.chart.ApplicationAccount;
import io.fabric8.kubernetes.client.Config;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.core.env.Environment;

/** Connects an upgrade preview to the running application, whose store and port it leaves alone. */
@AutoConfiguration(before = OperatorAutoConfiguration.class)
@ConditionalOnBooleanProperty(StandaloneDefaults.PREVIEW)
final class StandalonePreviewAutoConfiguration {

    @Bean
    @Primary
    Config davitPreviewConfig(OperatorProperties operators, Environment environment) {
        Path file = Objects.requireNonNullElseGet(
                operators.kubeconfig(), () -> Path.of(environment.getProperty("davit.server.kubeconfig", "")));
        if (!Files.isRegularFile(file)) {
            throw new StartFailure(
                    "The preview needs the kubeconfig of the running application, but %s is not a file."
                            .formatted(file.toAbsolutePath()),
                    "Run the preview in the application's directory, or set davit.operator.kubeconfig.");
        }
        Config config = ClusterConfigs.fromKubeconfig(file, operators.context());
        config.setNamespace(ApplicationAccount.NAMESPACE);
        return config;
    }
}
