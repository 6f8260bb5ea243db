package io.davit.generator.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionBuilder;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersionBuilder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ApiVersionHistoryTest {

    private final Map<String, String> baseline = new HashMap<>();
    private List<CustomResourceDefinition> released = List.of();

    @Test
    void skipsNoStepOfTheReplacementOfAnApiVersion() {
        assertThat(release("1.0.0", "v1")).isEqualTo("<1.0.0");
        assertThat(release("1.1.0", "v1")).isEqualTo("<1.1.0");
        assertThat(baseline).isEmpty();
        assertThat(release("2.0.0", "v1", "v2")).isEqualTo("<2.0.0");
        assertThat(release("2.1.0", "v1", "v2")).isEqualTo("<2.1.0");
        assertThat(release("3.0.0", "v2", "v1")).isEqualTo(">=2.0.0 <3.0.0");
        assertThat(release("4.0.0", "v2")).isEqualTo(">=3.0.0 <4.0.0");
        assertThat(release("4.1.0", "v2")).isEqualTo(">=3.0.0 <4.1.0");
    }

    @Test
    void aReleaseKeepsItsRangeAfterItIsRecorded() {
        release("1.0.0", "v1");
        release("2.0.0", "v1", "v2");

        assertThat(release("3.0.0", "v2", "v1"))
                .isEqualTo(release("3.0.0", "v2", "v1"))
                .isEqualTo(">=2.0.0 <3.0.0");
    }

    @Test
    void assumesNothingAboutUnrecordedReleasesWithSeveralVersions() {
        assertThat(release("2.0.0", "v2", "v1")).isEmpty();
        assertThat(release("3.0.0", "v2")).isEqualTo(">=2.0.0 <3.0.0");
    }

    @Test
    void rejectsADamagedFile() {
        baseline.put(ApiVersionHistory.FILE_NAME, "periods: [{since: 1.0.0}]");

        assertThatThrownBy(() -> release("2.0.0", "v1")).hasMessageStartingWith("api-versions.lock: not a record");
    }

    /** Records a release, and returns its range. */
    private String release(String release, String storage, String... others) {
        List<CustomResourceDefinition> crds = List.of(new CustomResourceDefinitionBuilder()
                .withNewMetadata()
                .withName("things.example.com")
                .endMetadata()
                .withNewSpec()
                .withVersions(Stream.concat(Stream.of(storage), Stream.of(others))
                        .map(name -> new CustomResourceDefinitionVersionBuilder()
                                .withName(name)
                                .withStorage(name.equals(storage))
                                .build())
                        .toList())
                .endSpec()
                .build());
        ApiVersionHistory history = ApiVersionHistory.read(baseline, released.isEmpty() ? crds : released);
        history.serializeWith(release, crds).ifPresent(text -> baseline.put(ApiVersionHistory.FILE_NAME, text));
        released = crds;
        return history.upgradableRange(release, crds).orElse("");
    }
}
