package io.davit.repository.blobstore;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileSystemSetting;

/**
 * Resolves the region and the CA bundle as the AWS CLI does: from the environment, then from the profile. Unlike the
 * SDK's region provider, it never waits for the instance metadata service.
 *
 * @see <a href="https://docs.aws.amazon.com/cli/latest/userguide/cli-configure-envvars.html">Environment variables of
 *     the AWS CLI</a>
 */
public final class AwsSettings {

    private final Map<String, String> environment;
    private final Optional<Profile> profile;

    AwsSettings(Map<String, String> environment, ProfileFile file, @Nullable String name) {
        this.environment = environment;
        this.profile = file.profile(name != null ? name : ProfileFileSystemSetting.AWS_PROFILE.getStringValueOrThrow());
        if (name != null && profile.isEmpty()) {
            throw new IllegalArgumentException("the AWS configuration has no profile " + name);
        }
    }

    /**
     * Reads the settings of this process.
     *
     * @param profile null for {@code AWS_PROFILE} or the default profile
     * @throws IllegalArgumentException if there is no such profile, or the files are malformed
     */
    public static AwsSettings of(@Nullable String profile) {
        return new AwsSettings(System.getenv(), ProfileFile.defaultProfileFile(), profile);
    }

    /** Reads the settings from these variables and the default profile. */
    public static AwsSettings ofEnvironment(Map<String, String> environment) {
        return new AwsSettings(environment, ProfileFile.defaultProfileFile(), null);
    }

    public String region() {
        return findEnvironmentVariable("AWS_REGION")
                .or(() -> findEnvironmentVariable("AWS_DEFAULT_REGION"))
                .or(() -> profile.flatMap(each -> each.property("region")))
                .orElse(S3Bucket.DEFAULT_REGION);
    }

    public Optional<Path> caBundle() {
        return findEnvironmentVariable("AWS_CA_BUNDLE")
                .or(() -> profile.flatMap(each -> each.property("ca_bundle")))
                .map(Path::of);
    }

    private Optional<String> findEnvironmentVariable(String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isBlank());
    }
}
