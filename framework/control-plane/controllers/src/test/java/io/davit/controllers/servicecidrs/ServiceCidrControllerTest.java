package io.davit.controllers.servicecidrs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.davit.controllers.ControlPlane;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.test.DavitExtension;
import io.davit.test.RunningDavit;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.networking.v1.ServiceCIDR;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(DavitExtension.class)
class ServiceCidrControllerTest {

    private final OperatorClock clock = new OperatorClock(Clock.systemUTC());
    private KubernetesClient client;
    private ControlPlane controllers;

    @BeforeEach
    void start(RunningDavit davit) {
        client = davit.client();
        controllers = ControlPlane.start(davit.config("admin"), List.of(new ServiceCidrController()), clock);
    }

    @AfterEach
    void stop() {
        controllers.close();
    }

    @Test
    void keepsADeletedServiceCidrUntilAnotherCoversItsIps() {
        HasMetadata extra = createServiceCidr("extra", "10.1.0.0/28");
        awaitReadyCondition("extra", "True");
        client.resource("""
                apiVersion: v1
                kind: Service
                metadata: {name: web, namespace: default}
                spec: {clusterIP: 10.1.0.5, ports: [{port: 80}]}
                """).create();

        client.resource(extra).delete();
        awaitReadyCondition("extra", "False");
        clock.advance(Duration.ofMinutes(1));
        eventually().until(controllers::isIdle);
        assertThat(getServiceCidr("extra")).isNotNull();

        createServiceCidr("wider", "10.1.0.0/24");
        eventually().until(() -> getServiceCidr("extra") == null);
    }

    @Test
    void deletesAnUnusedServiceCidrAfterTheGracePeriod() {
        HasMetadata unused = createServiceCidr("unused", "10.2.0.0/28");
        awaitReadyCondition("unused", "True");
        assertThat(getServiceCidr("unused").getFinalizers())
                .containsExactly("networking.k8s.io/service-cidr-finalizer");

        client.resource(unused).delete();
        clock.advance(Duration.ofMinutes(1));

        eventually().until(() -> getServiceCidr("unused") == null);
    }

    private HasMetadata createServiceCidr(String name, String cidr) {
        return client.resource(
                        "apiVersion: networking.k8s.io/v1\nkind: ServiceCIDR\nmetadata: {name: %s}\nspec: {cidrs: [%s]}"
                                .formatted(name, cidr))
                .create();
    }

    private ServiceCIDR getServiceCidr(String name) {
        return client.resources(ServiceCIDR.class).withName(name).get();
    }

    private void awaitReadyCondition(String name, String status) {
        eventually()
                .untilAsserted(() -> assertThat(getServiceCidr(name).getStatus().getConditions())
                        .extracting(condition -> condition.getType() + "=" + condition.getStatus())
                        .containsExactly("Ready=" + status));
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(20));
    }
}
