package org.example.greeting;

import io.davit.operator.josdk.ConfigurationServiceCustomizer;
import io.davit.operator.josdk.ControllerConfigurationCustomizer;
import java.time.Duration;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration
class GreetingSettings {

    @Bean
    ConfigurationServiceCustomizer patchWithoutApply() {
        return settings -> settings.withUseSSAToPatchPrimaryResource(false);
    }

    @Bean
    ControllerConfigurationCustomizer resync(@Value("${greetings.resync:1h}") Duration interval) {
        return (reconciler, settings) -> {
            if (reconciler instanceof GreetingReconciler) {
                settings.withReconciliationMaxInterval(interval);
            }
        };
    }
}
