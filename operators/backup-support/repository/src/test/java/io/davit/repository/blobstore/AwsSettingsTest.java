package io.davit.repository.blobstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.profiles.ProfileFile;

class AwsSettingsTest {

    private static final ProfileFile PROFILE_FILE = ProfileFile.builder()
            .type(ProfileFile.Type.CONFIGURATION)
            .content("""
                    [profile ops]
                    region = eu-north-1
                    ca_bundle = /etc/ops.pem
                    [profile bare]
                    output = json
                    """)
            .build();

    private static AwsSettings settings(String profile, Map<String, String> environment) {
        return new AwsSettings(environment, PROFILE_FILE, profile);
    }

    @Test
    void theEnvironmentOverridesTheProfile() {
        assertThat(settings("ops", Map.of("AWS_REGION", "eu-west-1", "AWS_DEFAULT_REGION", "eu-west-2"))
                        .region())
                .isEqualTo("eu-west-1");
        assertThat(settings("ops", Map.of("AWS_REGION", "", "AWS_DEFAULT_REGION", "eu-west-2"))
                        .region())
                .isEqualTo("eu-west-2");
        assertThat(settings("ops", Map.of()).region()).isEqualTo("eu-north-1");
        assertThat(settings("bare", Map.of()).region()).isEqualTo("us-east-1");
        assertThat(settings("ops", Map.of("AWS_CA_BUNDLE", "ca.pem")).caBundle())
                .contains(Path.of("ca.pem"));
        assertThat(settings("ops", Map.of()).caBundle()).contains(Path.of("/etc/ops.pem"));
    }

    @Test
    void rejectsAnUnknownProfile() {
        assertThatThrownBy(() -> settings("dev", Map.of())).hasMessageContaining("no profile dev");
    }
}
