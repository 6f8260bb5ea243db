package io.davit.registry.admission.podsecurity;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.error.Cause;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NamespacePolicyTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``                                            | privileged:latest   | privileged:latest | privileged:latest
            deny=everything                               | privileged:latest   | privileged:latest | privileged:latest
            enforce=baseline                              | baseline:latest     | privileged:latest | baseline:latest
            enforce=baseline,enforce-version=v1.20        | baseline:v1.20      | privileged:latest | baseline:v1.20
            enforce=restricted,warn-version=v1.30         | restricted:latest   | privileged:latest | restricted:v1.30
            enforce=restricted,warn=baseline              | restricted:latest   | privileged:latest | baseline:latest
            enforce=restricted,warn=privileged            | restricted:latest   | privileged:latest | privileged:latest
            enforce=privileged,enforce-version=v1.20      | privileged:v1.20    | privileged:latest | privileged:latest
            audit=baseline,audit-version=v1.99            | privileged:latest   | baseline:v1.99    | privileged:latest
            enforce=strict,audit=strict,warn=strict       | restricted:latest   | privileged:latest | privileged:latest
            enforce=strict                                | restricted:latest   | privileged:latest | privileged:latest
            enforce=baseline,enforce-version=1.20         | baseline:latest     | privileged:latest | baseline:latest
            """)
    void parsesPolicyFromNamespaceLabels(String labels, String enforce, String audit, String warn) {
        NamespacePolicy policy = NamespacePolicy.of(parseLabels(labels));
        assertThat(policy.enforceLevel()).hasToString(enforce);
        assertThat(policy.auditLevel()).hasToString(audit);
        assertThat(policy.warnLevel()).hasToString(warn);
    }

    @ParameterizedTest
    @CsvSource({
        "latest, true",
        "v1.0, true",
        "v1.99, true",
        "v1.9223372036854775807, true",
        "v1.9223372036854775808, false",
        "v1.00, false",
        "v1.01, false",
        "v1, false",
        "v2.0, false",
        "1.24, false",
        "Latest, false",
        "'', false"
    })
    void acceptsOnlyLatestOrV1MinorVersions(String version, boolean valid) {
        NamespacePolicy policy = NamespacePolicy.of(parseLabels("audit-version=" + version));
        assertThat(policy.errors().isEmpty()).isEqualTo(valid);
    }

    @Test
    void reportsEveryInvalidLabelInOrder() {
        NamespacePolicy policy = NamespacePolicy.of(parseLabels("warn=x,audit-version=v2,enforce=Baseline"));
        assertThat(policy.errors())
                .containsExactly(
                        new Cause(
                                "FieldValueInvalid",
                                "Invalid value: \"Baseline\": must be one of privileged, baseline, restricted",
                                "metadata.labels[pod-security.kubernetes.io/enforce]"),
                        new Cause(
                                "FieldValueInvalid",
                                "Invalid value: \"v2\": must be \"latest\" or \"v1.x\"",
                                "metadata.labels[pod-security.kubernetes.io/audit-version]"),
                        new Cause(
                                "FieldValueInvalid",
                                "Invalid value: \"x\": must be one of privileged, baseline, restricted",
                                "metadata.labels[pod-security.kubernetes.io/warn]"));
    }

    @Test
    void rejectsInvalidLabelsOnNamespaceCreation() {
        assertThat(LabelChange.of(parsePolicy("enforce=restricted"))).isEqualTo(new LabelChange.NoAction());
        assertThat(LabelChange.of(parsePolicy("enforce=strict"))).isInstanceOf(LabelChange.Invalid.class);
    }

    @Test
    void allowsInvalidLabelsOnlyIfUnchanged() {
        NamespacePolicy wrong = parsePolicy("warn=x");
        assertThat(LabelChange.of(parsePolicy("warn=x,other=y"), wrong)).isEqualTo(new LabelChange.NoAction());
        assertThat(LabelChange.of(parsePolicy("warn=y"), wrong)).isInstanceOf(LabelChange.Invalid.class);
        assertThat(LabelChange.of(wrong, NamespacePolicy.NONE)).isInstanceOf(LabelChange.Invalid.class);
        assertThat(LabelChange.of(NamespacePolicy.NONE, wrong)).isEqualTo(new LabelChange.NoAction());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``                                     | enforce=baseline                       | baseline:latest
            enforce=baseline                       | enforce=restricted                     | restricted:latest
            enforce=restricted                     | enforce=baseline                       | ``
            enforce=baseline                       | enforce=baseline,warn=restricted       | ``
            enforce=baseline,enforce-version=v1.20 | enforce=baseline                       | baseline:latest
            enforce=baseline                       | enforce=baseline,enforce-version=v1.20 | baseline:v1.20
            enforce=restricted                     | enforce=baseline,enforce-version=v1.20 | baseline:v1.20
            enforce=restricted                     | enforce-version=v1.20                  | ``
            """)
    void checksExistingPodsWhenEnforcementTightens(String before, String after, String checked) {
        LabelChange change = LabelChange.of(parsePolicy(after), parsePolicy(before));
        assertThat(
                        change instanceof LabelChange.EnforcementTightened tightened
                                ? tightened.enforce().toString()
                                : "")
                .isEqualTo(checked);
    }

    @Test
    void missingLabelsUseTheDefaults() {
        NamespacePolicy defaultValue =
                parsePolicy("enforce=baseline,audit=restricted,warn=restricted,warn-version=v1.30");
        assertThat(NamespacePolicy.of(Map.of("other", "label"), defaultValue)).isEqualTo(defaultValue);
        assertThat(NamespacePolicy.of(parseLabels("enforce=privileged"), defaultValue))
                .isEqualTo(parsePolicy("enforce=privileged,audit=restricted,warn=restricted,warn-version=v1.30"));
    }

    private static NamespacePolicy parsePolicy(String labels) {
        return NamespacePolicy.of(parseLabels(labels));
    }

    private static Map<String, String> parseLabels(String text) {
        Map<String, String> labels = new LinkedHashMap<>();
        for (String each : text.isEmpty() ? new String[0] : text.split(",", -1)) {
            int equals = each.indexOf('=');
            labels.put(NamespacePolicy.LABEL_PREFIX + each.substring(0, equals), each.substring(equals + 1));
        }
        return labels;
    }
}
