package io.davit.etcd.application;

import io.davit.etcd.EtcdMaintenanceController;
import io.davit.etcd.EtcdOperators;
import io.davit.etcd.EtcdRestoreController;
import io.davit.etcd.EtcdSnapshotController;
import io.davit.etcd.EtcdSnapshotScheduleController;
import io.davit.etcd.LocationStatusController;
import io.davit.etcd.repository.EmbeddedStoreSnapshotter;
import io.davit.locations.location.DefaultLocation;
import io.davit.operator.client.OperatorCluster;
import io.davit.storage.CheckpointStore;
import io.davit.storage.Store;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The beans of the etcd snapshot operator. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({EtcdSnapshotProperties.class, DataMoverProperties.class})
class EtcdSnapshotConfiguration {

    @Bean
    EtcdOperators etcdOperators(
            OperatorCluster cluster,
            EtcdSnapshotProperties properties,
            DataMoverProperties mover,
            ObjectProvider<Store> store,
            Clock clock,
            ObjectProvider<MeterRegistry> meters) {
        return EtcdOperators.of(
                cluster.client(),
                cluster.clusterClient(),
                cluster.events(),
                new DefaultLocation(properties.directory(), properties.keyFile())
                        .orIn(cluster.dataDirectory().orElse(null)),
                mover.toDataMover(),
                store.getIfUnique() instanceof CheckpointStore own ? new EmbeddedStoreSnapshotter(own) : null,
                properties.scratchDirectoryOrDefault(),
                clock,
                meters.getIfAvailable(SimpleMeterRegistry::new));
    }

    @Bean
    EtcdSnapshotController etcdSnapshots(EtcdOperators operators) {
        return operators.snapshotController();
    }

    @Bean
    EtcdSnapshotScheduleController etcdSnapshotSchedules(EtcdOperators operators) {
        return operators.scheduleController();
    }

    @Bean
    EtcdMaintenanceController etcdMaintenances(EtcdOperators operators) {
        return operators.maintenanceController();
    }

    @Bean
    EtcdRestoreController etcdRestores(EtcdOperators operators) {
        return operators.restoreController();
    }

    @Bean
    LocationStatusController locationStatusController(EtcdOperators operators) {
        return operators.locationStatusController();
    }
}
