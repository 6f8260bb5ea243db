package io.davit.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.test.context.ContextConfiguration;

@OperatorTest
@ContextConfiguration(classes = ClusterRestorerTest.Application.class)
class RestoredStatusTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"needsStatus": true} | 1
            {"name": "web"}       | 0
            not JSON              | 0
            """)
    void statusIsRestoredByDefaultOnlyIfItHasTheResultOfATask(
            String finishedTasks, int addresses, TestCluster cluster, KubernetesClient client) {
        RestoreScenario scenario = new RestoreScenario(cluster, client);
        Ingress ingress = scenario.cluster.apply("""
                apiVersion: networking.k8s.io/v1
                kind: Ingress
                metadata: {name: web, annotations: {imports/finished-tasks: '%s'}}
                spec: {ingressClassName: none, defaultBackend: {service: {name: web, port: {number: 80}}}}
                """.formatted(finishedTasks));
        client.resource(ingress).subresource("status").patch(PatchContext.of(PatchType.JSON_MERGE), """
                {"status": {"loadBalancer": {"ingress": [{"hostname": "web.example.com"}]}}}""");
        scenario.backUp(List.of("ingresses.networking.k8s.io"));

        scenario.restore("namespaceMapping: {SOURCE: COPY}");

        Ingress copy = scenario.cluster.in(scenario.targetNamespace).get(Ingress.class, "web");
        assertThat(copy.getStatus().getLoadBalancer().getIngress()).hasSize(addresses);
    }
}
