package io.davit.backup.application;

import io.davit.backup.BackupLocations;
import io.davit.backup.BackupOperators;
import io.davit.backup.BackupPlans;
import io.davit.backup.BackupRuns;
import io.davit.backup.LeftoverPods;
import io.davit.backup.Restores;
import io.davit.copies.location.Home;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;

/** The Spring Boot application of the backup operator. */
@SpringBootApplication(proxyBeanMethods = false)
@EnableConfigurationProperties({BackupProperties.class, DataMoverProperties.class})
public class BackupApplication {

    public static void main(String... arguments) {
        builder().run(arguments);
    }

    static SpringApplicationBuilder builder() {
        return new SpringApplicationBuilder(BackupApplication.class)
                .properties("spring.application.name=davit-backup", "spring.main.banner-mode=off", "server.port=8081");
    }

    @Bean
    BackupOperators backupOperators(
            KubernetesClient client,
            KubernetesJson json,
            BackupProperties properties,
            DataMoverProperties mover,
            OperatorClock clock,
            ObjectProvider<MeterRegistry> meters) {
        return BackupOperators.of(
                client,
                json,
                new Home(properties.directory(), properties.keyFile()),
                mover.toDataMover(),
                properties.maxConcurrentRuns(),
                clock,
                meters.getIfAvailable(SimpleMeterRegistry::new));
    }

    @Bean(initMethod = "start")
    LeftoverPods leftoverPods(KubernetesClient client, KubernetesJson json) {
        return new LeftoverPods(client, json);
    }

    @Bean
    BackupPlans backupPlans(BackupOperators operators) {
        return operators.backups();
    }

    @Bean
    BackupRuns backupRuns(BackupOperators operators) {
        return operators.runs();
    }

    @Bean
    Restores restores(BackupOperators operators) {
        return operators.restores();
    }

    @Bean
    BackupLocations backupLocations(BackupOperators operators) {
        return operators.locations();
    }
}
