package io.davit.backup.application;

import io.davit.backup.BackupController;
import io.davit.backup.BackupLocationController;
import io.davit.backup.BackupOperators;
import io.davit.backup.BackupRunController;
import io.davit.backup.BackupRunDeletionController;
import io.davit.backup.OrphanedPodCleaner;
import io.davit.backup.RestoreController;
import io.davit.locations.location.DefaultLocation;
import io.davit.operator.Events;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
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
                .properties(
                        "spring.application.name=davit-backup",
                        "spring.main.banner-mode=off",
                        "server.port=8081",
                        "davit.management-server.enabled=true")
                // It logs a stack trace if an exec session ends during a write. RunningCommand reports real failures.
                .properties("logging.level.io.fabric8.kubernetes.client.vertx.VertxWebSocket=off")
                // The Azure SDK logs failed requests, whose URL may contain a SAS token. Conditions report them.
                .properties("logging.level.com.azure=off", "logging.level.com.microsoft.aad=off");
    }

    @Bean
    BackupOperators backupOperators(
            KubernetesClient client,
            ClusterClient api,
            Events events,
            BackupProperties properties,
            DataMoverProperties mover,
            Clock clock,
            ObjectProvider<MeterRegistry> meters) {
        return BackupOperators.of(
                client,
                api,
                events,
                new DefaultLocation(properties.directory(), properties.keyFile()),
                mover.toDataMover(),
                properties.maxConcurrentRuns(),
                clock,
                meters.getIfAvailable(SimpleMeterRegistry::new));
    }

    @Bean(initMethod = "start")
    OrphanedPodCleaner leftoverPods(KubernetesClient client, ClusterClient api) {
        return new OrphanedPodCleaner(client, api);
    }

    @Bean
    BackupController backupPlans(BackupOperators operators) {
        return operators.backupController();
    }

    @Bean
    BackupRunController backupRuns(BackupOperators operators) {
        return operators.runController();
    }

    @Bean
    RestoreController restores(BackupOperators operators) {
        return operators.restoreController();
    }

    @Bean
    BackupLocationController backupLocations(BackupOperators operators) {
        return operators.locationController();
    }

    @Bean
    BackupRunDeletionController backupRunDeletions(BackupOperators operators) {
        return operators.deletionController();
    }
}
