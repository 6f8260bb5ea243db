package io.davit.locations.command;

import io.davit.repository.restic.ResticServer;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the pods that read and write the files of volumes.
 *
 * @param image null if Davit's data mover image is not known to be available
 * @param imagePullSecrets the names of Secrets in each pod's namespace
 * @param template the labels, annotations, placement and priority of the pods
 * @param resticServer what restic in the pods connects to; null if they use only the exec stream
 * @param parallelism how many volumes one run copies at a time
 */
public record DataMover(
        @Nullable String image,
        List<String> imagePullSecrets,
        ResourceRequirements resources,
        HelperPodTemplate template,
        @Nullable ResticServer resticServer,
        int parallelism) {

    /** The default of the CRDs, and the image that is used if no other is configured. */
    public static final String BUSYBOX_IMAGE = "docker.io/library/busybox:1.37";

    public static final DataMover DEFAULT = of(null, null, null, null);

    /**
     * Parses configuration properties; null selects the default.
     *
     * @param requests such as {@code cpu=10m}
     */
    public static DataMover of(
            @Nullable String image,
            @Nullable List<String> imagePullSecrets,
            @Nullable List<String> requests,
            @Nullable List<String> limits) {
        return new DataMover(
                image == null || image.isBlank() ? null : image,
                Objects.requireNonNullElse(imagePullSecrets, List.of()),
                new ResourceRequirementsBuilder()
                        .withRequests(parseQuantities(
                                Objects.requireNonNullElse(requests, List.of("cpu=10m", "memory=32Mi"))))
                        .withLimits(parseQuantities(
                                Objects.requireNonNullElse(limits, List.of("cpu=500m", "memory=256Mi"))))
                        .build(),
                HelperPodTemplate.parse(null),
                null,
                1);
    }

    /** Returns a copy with a template in JSON; null for none. */
    public DataMover withTemplate(@Nullable String json) {
        return new DataMover(
                image, imagePullSecrets, resources, HelperPodTemplate.parse(json), resticServer, parallelism);
    }

    public DataMover withResticServer(ResticServer newServer, int volumes) {
        return new DataMover(image, imagePullSecrets, resources, template, newServer, volumes);
    }

    private static Map<String, Quantity> parseQuantities(List<String> pairs) {
        Map<String, Quantity> quantities = new HashMap<>();
        for (String pair : pairs) {
            int equals = pair.indexOf('=');
            try {
                Quantity quantity = new Quantity(pair.substring(equals + 1));
                if (equals < 1 || Quantity.getAmountInBytes(quantity).signum() < 0) {
                    throw new IllegalArgumentException(pair);
                }
                quantities.put(pair.substring(0, equals), quantity);
            } catch (IllegalArgumentException | ArithmeticException e) {
                throw new IllegalArgumentException(
                        "a request or limit of the data mover must be NAME=QUANTITY, such as memory=256Mi, not " + pair,
                        e);
            }
        }
        return quantities;
    }

    /**
     * Returns the image for a resource's {@code image} field. The API server stores the CRD's default in every resource, so that value counts as unset.
     *
     * @param fallback used if neither the resource nor the configuration names an image
     */
    public String imageFor(String requested, String fallback) {
        return requested.equals(BUSYBOX_IMAGE) ? Objects.requireNonNullElse(image, fallback) : requested;
    }
}
