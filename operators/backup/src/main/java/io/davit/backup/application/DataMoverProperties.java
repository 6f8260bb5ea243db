package io.davit.backup.application;

import io.davit.locations.command.DataMover;
import io.davit.repository.restic.ResticServer;
import java.net.InetAddress;
import java.time.Clock;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The pods that read and write the files of volumes.
 *
 * @param image The image for volumes that do not name one. The chart sets it to davit-backup-data-mover. Defaults to BusyBox, whose tar does not keep all file metadata.
 * @param imagePullSecrets Names of image pull secrets in the namespace of each volume.
 * @param requests Resource requests as NAME=QUANTITY. Defaults to cpu=10m,memory=32Mi.
 * @param limits Resource limits as NAME=QUANTITY. Defaults to cpu=500m,memory=256Mi.
 * @param podTemplate JSON with any of podLabels, podAnnotations, nodeSelector, tolerations, nodeAffinity and priorityClassName.
 * @param serverAddress The operator's IP address, at which it serves restic repositories to data movers. The chart sets it to the pod's. If unset, all files are sent through the API server.
 * @param serverPort The TCP port at that address.
 * @param parallelism Maximum number of volumes that one run copies at a time. Requires a server address.
 */
@ConfigurationProperties("davit.backup.data-mover")
public record DataMoverProperties(
        @Nullable String image,
        @Nullable List<String> imagePullSecrets,
        @Nullable List<String> requests,
        @Nullable List<String> limits,
        @Nullable String podTemplate,
        @Nullable InetAddress serverAddress,
        @DefaultValue("8445") int serverPort,
        @DefaultValue("3") int parallelism) {

    public DataMoverProperties {
        if (parallelism < 1) {
            throw new IllegalArgumentException(
                    "davit.backup.data-mover.parallelism must be at least 1, not " + parallelism);
        }
        if (serverPort < 0 || serverPort > 65_535) {
            throw new IllegalArgumentException(
                    "davit.backup.data-mover.server-port must be from 0 to 65535, not " + serverPort);
        }
    }

    DataMover toDataMover() {
        DataMover mover =
                DataMover.of(image, imagePullSecrets, requests, limits).withTemplate(podTemplate);
        return serverAddress == null
                ? mover
                : mover.withResticServer(new ResticServer(serverAddress, serverPort, Clock.systemUTC()), parallelism);
    }
}
