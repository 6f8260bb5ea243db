package io.davit.backup.application;

import io.davit.backup.BackupController;
import io.davit.backup.BackupLocationController;
import io.davit.backup.BackupOperators;
import io.davit.backup.BackupRunController;
import io.davit.backup.BackupRunDeletionController;
import io.davit.backup.OrphanedPodCleaner;
import io.davit.backup.RestoreController;
import io.davit.locations.location.DefaultLocation;
import io.davit.operator.client.OperatorCluster;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The beans of the backup operator. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({BackupProperties.class, DataMoverProperties.class})
class BackupConfiguration {

    @Bean
    BackupOperators backupOperators(
            OperatorCluster cluster,
            BackupProperties properties,
            DataMoverProperties mover,
            Clock clock,
            ObjectProvider<MeterRegistry> meters) {
        return BackupOperators.of(
                cluster.client(),
                cluster.clusterClient(),
                cluster.events(),
                new DefaultLocation(properties.directory(), properties.keyFile())
                        .orIn(cluster.dataDirectory().orElse(null)),
                mover.toDataMover(),
                properties.maxConcurrentRuns(),
                clock,
                meters.getIfAvailable(SimpleMeterRegistry::new));
    }

    @Bean(initMethod = "start")
    OrphanedPodCleaner leftoverPods(OperatorCluster cluster) {
        return new OrphanedPodCleaner(cluster.client(), cluster.clusterClient());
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
