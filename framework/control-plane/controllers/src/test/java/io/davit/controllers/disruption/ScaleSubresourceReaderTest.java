package io.davit.controllers.disruption;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.client.ClusterClient;
import io.davit.test.DavitExtension;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(DavitExtension.class)
class ScaleSubresourceReaderTest {

    @Test
    void throwsUnknownScaleWhenCrdIsMissing(KubernetesClient client) {
        ScaleSubresourceReader scales = new ScaleSubresourceReader(ClusterClient.of(client, Duration.ofSeconds(10)));
        OwnerReference owner = new OwnerReferenceBuilder()
                .withApiVersion("example.com/v1")
                .withKind("Fleet")
                .withName("north")
                .build();

        assertThatThrownBy(() -> scales.readDesiredReplicas("default", owner))
                .isInstanceOf(ExpectedScaleResolver.UnknownScaleException.class)
                .hasMessage("the server has no example.com/v1");
    }
}
