package io.davit.etcd.application;

import io.davit.etcd.EtcdMaintenanceController;
import io.davit.etcd.EtcdOperators;
import io.davit.etcd.EtcdRestoreController;
import io.davit.etcd.EtcdSnapshotController;
import io.davit.etcd.EtcdSnapshotScheduleController;
import io.davit.etcd.LocationStatusController;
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

/** The Spring Boot application of the etcd snapshot operator. */
@SpringBootApplication(proxyBeanMethods = false)
@EnableConfigurationProperties({EtcdSnapshotProperties.class, DataMoverProperties.class})
public class EtcdSnapshotApplication {

    public static void main(String... arguments) {
        builder().run(arguments);
    }

    static SpringApplicationBuilder builder() {
        return new SpringApplicationBuilder(EtcdSnapshotApplication.class)
                .properties(
                        "spring.application.name=davit-etcd-snapshot",
                        "spring.main.banner-mode=off",
                        "server.port=8081",
                        "davit.management-server.enabled=true")
                // The Azure SDK logs failed requests, whose URL may contain a SAS token. Conditions report them.
                .properties("logging.level.com.azure=off", "logging.level.com.microsoft.aad=off");
    }

    @Bean
    EtcdOperators etcdOperators(
            KubernetesClient client,
            ClusterClient api,
            Events events,
            EtcdSnapshotProperties properties,
            DataMoverProperties mover,
            Clock clock,
            ObjectProvider<MeterRegistry> meters) {
        return EtcdOperators.of(
                client,
                api,
                events,
                new DefaultLocation(properties.directory(), properties.keyFile()),
                mover.toDataMover(),
                null,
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
