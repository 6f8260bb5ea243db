package io.davit.admission.check;

import static io.davit.admission.verdict.TestPolicies.parse;
import static io.davit.admission.verdict.TestPolicies.validating;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admission.manifest.Manifest;
import io.davit.admission.verdict.AdmissionScope;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@TestInstance(Lifecycle.PER_CLASS)
class UnknownNamespacesTest {

    private static final Manifest SECRET =
            parse("{apiVersion: v1, kind: Secret, metadata: {name: a, namespace: shop}}");

    private final ManifestCheck check = ManifestCheck.forCluster(AdmissionScope.DEFAULT);

    @AfterAll
    void close() {
        check.close();
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " | ", quoteCharacter = '"', textBlock = """
            env | Exists | false | not checked
            env | DoesNotExist | false | not checked
            env | Exists | true | passed
            kubernetes.io/metadata.name | Exists | false | rejected
            kubernetes.io/metadata.name | Exists | !namespaceObject.metadata.?labels.env.hasValue() | not checked
            kubernetes.io/metadata.name | Exists | has(namespaceObject.metadata.annotations) || true | passed
            kubernetes.io/metadata.name | Exists | has(namespaceObject.metadata.annotations) && false | rejected
            kubernetes.io/metadata.name | Exists | namespaceObject.metadata.name != 'shop' | rejected
            """)
    void decidesOnlyWhatHoldsInAnyNamespace(String key, String operator, String expression, String expected) {
        Manifest policy = validating("CREATE", "secrets", expression);
        policy.object()
                .withArray("/spec/matchConstraints/namespaceSelector/matchExpressions")
                .addObject()
                .put("key", key)
                .put("operator", operator);

        assertThat(verdict(policy)).isEqualTo(expected);
    }

    @Test
    void needsTheNamespaceForAnExceptionThatSelectsIt() {
        Manifest policy = validating("CREATE", "secrets", "false");
        Manifest exception = parse("""
                {apiVersion: davit.io/v1, kind: PolicyException, metadata: {name: dev},
                 spec: {policies: [own], namespaceSelector: {matchLabels: {env: dev}}, until: 2999-01-01, reason: tests}}""");

        assertThat(verdict(policy, exception)).isEqualTo("not checked");
        assertThat(verdict(policy, exception, parse("{apiVersion: v1, kind: Namespace, metadata: {name: shop}}")))
                .isEqualTo("rejected");
    }

    private String verdict(Manifest... policies) {
        CheckedManifest result = check.check(List.of(policies), List.of(SECRET)).getFirst();
        return result.isRejected() ? "rejected" : result.isUnchecked() ? "not checked" : "passed";
    }
}
