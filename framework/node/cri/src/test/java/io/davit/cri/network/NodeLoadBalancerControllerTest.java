package io.davit.cri.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.kubelet.volumes.LocalVolumeProvisioner;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeLoadBalancerControllerTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            '',            '',           false, true
            192.0.2.0/24,  '',           false, true
            '',            192.0.2.0/24, true,  true
            '',            192.0.2.0/24, false, false
            2001:db8::/32, '',           true,  false
            """)
    void usesOnlyNodesThatEnforceTheSourceRanges(String field, String annotation, boolean builtIn, boolean used) {
        Service service = new KubernetesSerialization().unmarshal("""
                metadata: {annotations: {service.beta.kubernetes.io/load-balancer-source-ranges: "%s"}}
                spec: {loadBalancerSourceRanges: [%s]}
                """.formatted(annotation, field), Service.class);
        Node node = new NodeBuilder()
                .withNewMetadata()
                .addToAnnotations(builtIn ? Map.of(LocalVolumeProvisioner.DIRECTORY_ANNOTATION, "/volumes") : Map.of())
                .endMetadata()
                .build();

        assertThat(NodeLoadBalancerController.findSourceRangeProblem(service, node, "198.51.100.1")
                        .isEmpty())
                .isEqualTo(used);
    }
}
