package io.davit.cri.api;

import io.davit.cri.api.ImagesProto.ListImagesRequest;
import io.davit.cri.api.ImagesProto.ListImagesResponse;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A name in containerd's image store. Unlike CRI's list of images, the store is up to date as soon as an import ends.
 *
 * @param digest the digest of the manifest or index
 */
public record ContainerdImage(String name, String digest, Instant updatedAt) {

    /** The containerd namespace of the CRI plugin. */
    public static final String NAMESPACE = "k8s.io";

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    public static List<ContainerdImage> list(Path socket) {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("containerd-namespace", Metadata.ASCII_STRING_MARSHALLER), NAMESPACE);
        try (GrpcConnection grpc = new GrpcConnection(
                UnixDomainSocketAddress.of(socket), MetadataUtils.newAttachHeadersInterceptor(headers))) {
            ListImagesResponse response = grpc.call(
                    "containerd.services.images.v1.Images/List",
                    ListImagesRequest.newBuilder(),
                    ListImagesResponse.getDefaultInstance(),
                    TIMEOUT);
            return response.getImagesList().stream().map(ContainerdImage::of).toList();
        }
    }

    private static ContainerdImage of(ImagesProto.Image image) {
        ImagesProto.Timestamp time = image.getUpdatedAt();
        return new ContainerdImage(
                image.getName(),
                image.getTarget().getDigest(),
                Instant.ofEpochSecond(time.getSeconds(), time.getNanos()));
    }
}
