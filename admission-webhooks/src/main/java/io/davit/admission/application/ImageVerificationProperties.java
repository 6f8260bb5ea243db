package io.davit.admission.application;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Access to container registries, for policies that verify image signatures.
 *
 * @param registries Hosts that may be contacted, including those to which a registry refers for tokens and blobs.
 * @param pullSecrets Names of pull secrets in the service's namespace, which are used for all pods.
 * @param podPullSecrets Whether to also use the pull secrets of each pod or its ServiceAccount.
 * @param caBundle PEM certificates to trust in addition to the JDK's.
 * @param cacheTtl How long a digest remains verified without contacting its registry.
 * @param timeout How long a review waits for its images to be verified.
 */
@ConfigurationProperties("davit.admission.image-verification")
public record ImageVerificationProperties(
        @DefaultValue List<String> registries,
        @DefaultValue List<String> pullSecrets,
        @DefaultValue("false") boolean podPullSecrets,
        @Nullable String caBundle,
        @DefaultValue("1h") Duration cacheTtl,
        @DefaultValue("8s") Duration timeout) {

    /** A verification is abandoned after this time. */
    private static final Duration MAX_TIMEOUT = Duration.ofSeconds(20);

    public ImageVerificationProperties {
        if (!timeout.isPositive() || timeout.compareTo(MAX_TIMEOUT) > 0) {
            throw new IllegalArgumentException("timeout must be positive and at most " + MAX_TIMEOUT.toSeconds() + "s");
        }
    }
}
