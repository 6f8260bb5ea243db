package io.davit.etcd.application;

import io.davit.locations.command.DataMover;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * The pods that write restored data into PVCs.
 *
 * @param image The image for EtcdRestores that do not name one. Defaults to BusyBox.
 * @param imagePullSecrets Names of image pull secrets in the namespace of each volume.
 * @param requests Resource requests as NAME=QUANTITY. Defaults to cpu=10m,memory=32Mi.
 * @param limits Resource limits as NAME=QUANTITY. Defaults to cpu=500m,memory=256Mi.
 * @param podTemplate JSON with any of podLabels, podAnnotations, nodeSelector, tolerations, nodeAffinity and priorityClassName.
 */
@ConfigurationProperties("davit.etcd-snapshot.data-mover")
public record DataMoverProperties(
        @Nullable String image,
        @Nullable List<String> imagePullSecrets,
        @Nullable List<String> requests,
        @Nullable List<String> limits,
        @Nullable String podTemplate) {

    DataMover toDataMover() {
        return DataMover.of(image, imagePullSecrets, requests, limits).withTemplate(podTemplate);
    }
}
