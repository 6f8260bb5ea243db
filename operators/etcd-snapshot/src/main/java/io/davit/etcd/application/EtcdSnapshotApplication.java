package io.davit.etcd.application;

import io.davit.copies.location.Home;
import io.davit.etcd.EtcdMaintenances;
import io.davit.etcd.EtcdOperators;
import io.davit.etcd.EtcdRestores;
import io.davit.etcd.EtcdSnapshotSchedules;
import io.davit.etcd.EtcdSnapshots;
import io.davit.etcd.LocationStatusController;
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
                        "server.port=8081");
    }

    @Bean
    EtcdOperators etcdOperators(
            KubernetesClient client,
            KubernetesJson json,
            EtcdSnapshotProperties properties,
            DataMoverProperties mover,
            OperatorClock clock,
            ObjectProvider<MeterRegistry> meters) {
        return EtcdOperators.of(
                client,
                json,
                new Home(properties.directory(), properties.keyFile()),
                mover.toDataMover(),
                null,
                properties.scratchDirectoryOrDefault(),
                clock,
                meters.getIfAvailable(SimpleMeterRegistry::new));
    }

    @Bean
    EtcdSnapshots etcdSnapshots(EtcdOperators operators) {
        return operators.snapshots();
    }

    @Bean
    EtcdSnapshotSchedules etcdSnapshotSchedules(EtcdOperators operators) {
        return operators.schedules();
    }

    @Bean
    EtcdMaintenances etcdMaintenances(EtcdOperators operators) {
        return operators.maintenances();
    }

    @Bean
    EtcdRestores etcdRestores(EtcdOperators operators) {
        return operators.restores();
    }

    @Bean
    LocationStatusController locationStatusController(EtcdOperators operators) {
        return operators.locations();
    }
}
