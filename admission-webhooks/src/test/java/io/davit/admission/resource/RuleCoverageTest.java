package io.davit.admission.resource;

import static io.davit.admission.verdict.TestPolicies.validating;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admission.builtin.AdmissionTarget;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.verdict.AdmissionScope;
import io.davit.policy.MatchConstraints;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class RuleCoverageTest {

    @ParameterizedTest
    @CsvSource(delimiterString = " | ", quoteCharacter = '"', textBlock = """
            CREATE | pods, service | service is not the plural name
            CREATE | pods, deployments | deployments is not the plural name
            UPDATE | pods, pods/scale | pods/scale is not the plural name
            CREATE | pods, pods/exec | pods/exec is checked only on CONNECT, not on CREATE
            CREATE | pods/ephemeralcontainers | is checked only on UPDATE
            '*' | pods, pods/log | pods/log are never checked
            CREATE, CONNECT | pods | CONNECT is not an operation of pods
            """)
    void reportsWhatCanNeverMatch(String operations, String resources, String finding) {
        assertThat(findings(validating(operations, resources, "true")))
                .singleElement()
                .asString()
                .contains(finding);
    }

    @Test
    void acceptsAnOperationThatOnlySomeResourcesHave() {
        assertThat(findings(
                        validating("CREATE, UPDATE, CONNECT", "pods, pods/resize, pods/exec, 'services/*'", "true")))
                .isEmpty();
    }

    @Test
    void reportsAnExcludedResource() {
        Manifest policy = validating("CREATE", "pods", "true");
        ObjectNode match = policy.object().withObject("/spec/matchConstraints");
        match.set("excludeResourceRules", match.get("resourceRules"));

        assertThat(findings(policy)).singleElement().asString().endsWith("pods is excluded by excludeResourceRules");
    }

    private static List<String> findings(Manifest policy) {
        return RuleCoverage.of(
                        MatchConstraints.of(policy.object().at("/spec/matchConstraints")),
                        AdmissionTarget.builtIn(),
                        AdmissionScope.DEFAULT)
                .findings();
    }
}
