package io.davit.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SpringBootVersionsTest {

    private final List<String> warnings = new ArrayList<>();

    @Test
    void rejectsAnotherMajorVersion() {
        assertThatThrownBy(() -> SpringBootVersions.check("3.5.9", warnings::add))
                .hasMessageContaining("4.0, 4.1, 4.2, but this application uses 3.5.9");
    }

    @Test
    void warnsOnlyAboutALaterMinorVersion() {
        List.of("4.0.0", "4.2.1", "4.10.0").forEach(version -> SpringBootVersions.check(version, warnings::add));

        assertThat(warnings).singleElement().asString().endsWith("4.10.0, which is untested");
    }
}
