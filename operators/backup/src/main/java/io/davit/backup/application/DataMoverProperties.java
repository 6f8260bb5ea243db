package io.davit.backup.application;

import io.davit.copies.command.DataMover;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * The pods that read and write the files of volumes.
 *
 * @param image The image for volumes that do not name one. The chart sets it to davit-backup-data-mover. Defaults to BusyBox, whose tar does not keep all file metadata.
 * @param imagePullSecrets Names of image pull secrets in the namespace of each volume.
 * @param requests Resource requests as NAME=QUANTITY. Defaults to cpu=10m,memory=32Mi.
 * @param limits Resource limits as NAME=QUANTITY. Defaults to cpu=500m,memory=256Mi.
 * @param podTemplate JSON with any of podLabels, podAnnotations, nodeSelector, tolerations, nodeAffinity and priorityClassName.
 */
@ConfigurationProperties("davit.backup.data-mover")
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
