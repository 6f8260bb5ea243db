package io.davit.admission.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.admission.image.ImageVerifier;
import io.davit.admission.known.KnownObjects;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.PolicySet;
import io.davit.admission.verdict.Result;
import io.davit.admission.verdict.ReviewedRequest;
import io.davit.model.GroupVersionResource;
import io.davit.operator.Webhook.FailurePolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.diagnostics.FailureAnalyzedException;

class ConfiguredPoliciesTest {

    @TempDir
    private Path directory;

    static Stream<Arguments> errors() {
        return Stream.of(
                Arguments.of(
                        Examples.REPLICA_LIMIT_POLICY.replace("int(params.data.most)", "int("),
                        "own:1 is rejected: ",
                        "spec.validations[0].expression"),
                Arguments.of(
                        Examples.REPLICA_LIMIT_POLICY.replace("validations:", "validation:"),
                        "own:1",
                        "unknown field \"spec.validation\""),
                Arguments.of(
                        Examples.REPLICA_LIMIT_POLICY.replace("policyName: replica-limit", "policyName: other"),
                        "own:",
                        "ValidatingAdmissionPolicy other, which is not among"),
                Arguments.of(
                        Examples.ADD_PILOT_POLICY + "---\n" + Examples.ADD_PILOT_POLICY,
                        "MutatingAdmissionPolicy pilot is also defined in",
                        "own"),
                Arguments.of(
                        Examples.ADD_PILOT_POLICY.replace("k8s.io/v1", "k8s.io/v2"),
                        "unknown kind",
                        "admissionregistration.k8s.io/v1"),
                Arguments.of(
                        "{apiVersion: kyverno.io/v1, kind: ClusterPolicy, metadata: {name: a}}",
                        "ClusterPolicy",
                        "write it as a ValidatingAdmissionPolicy"),
                Arguments.of(
                        Examples.policyExceptionYaml("a", "image-tags", "shop", "", "soon"),
                        "spec.until",
                        "2027-03-31"),
                Arguments.of(
                        Examples.policyExceptionYaml("a", "image-tags", "", "", "2027-01-01"),
                        "spec.namespaces",
                        "names or both"),
                Arguments.of(
                        Examples.policyExceptionYaml("a", "image-tags", "shop", "'*a'", "2027-01-01"),
                        "spec.names",
                        "only contain * at the end"),
                Arguments.of(
                        Examples.policyExceptionYaml("a", "image-tag", "shop", "", "2027-01-01"),
                        "image-tag,",
                        "not among the policies"),
                Arguments.of("action: Deny", "own", "contains no manifests"));
    }

    @ParameterizedTest
    @MethodSource("errors")
    void failsStartupOnInvalidPolicyFile(String text, String location, String description) throws IOException {
        Files.writeString(directory.resolve("own"), text);
        assertThatThrownBy(() -> loadPolicies(Map.of("ready.image-tags", "true"), Clock.systemUTC()))
                .isInstanceOf(FailureAnalyzedException.class)
                .hasMessageContainingAll(location, description);
    }

    @Test
    void failsStartupOnAMisspelledField() throws IOException {
        Files.writeString(
                directory.resolve("own"), Examples.REPLICA_LIMIT_POLICY.replace("spec.replicas", "spec.replica"));

        assertThatThrownBy(() -> loadPolicies(Map.of(), Clock.systemUTC()))
                .hasMessageContaining("undefined field 'replica'");
    }

    @Test
    void failsStartupOnInvalidProperty() {
        assertThatThrownBy(() -> loadPolicies(Map.of("ready.image-tags", "Enforce"), Clock.systemUTC()))
                .hasMessageContaining("must be true, false, Deny, Warn or Audit");
        assertThatThrownBy(() -> loadPolicies(Map.of("ready.image-registries", "true"), Clock.systemUTC()))
                .hasMessage("image-registries requires the parameter registries");
        assertThatThrownBy(() -> loadPolicies(Map.of("parameters.registry", "a"), Clock.systemUTC()))
                .hasMessageContaining("valid parameters: labels, podSecurityVersion, registries");
    }

    @Test
    void expiresPolicyExceptionAtEndOfDay() throws IOException {
        Files.writeString(
                directory.resolve("own"), Examples.policyExceptionYaml("a", "image-tags", "shop", "", "2027-03-31"));
        assertThat(outcomeAt("2027-03-31T23:59:59Z")).isEqualTo(Result.Outcome.EXCEPTED);
        assertThat(outcomeAt("2027-04-01T00:00:00Z")).isEqualTo(Result.Outcome.WARN);
    }

    private Result.Outcome outcomeAt(String time) {
        KnownObjects knownObjects = new KnownObjects();
        return loadPolicies(Map.of("ready.image-tags", "true"), Clock.fixed(Instant.parse(time), ZoneOffset.UTC))
                .validate(
                        ReviewedRequest.forCreate(
                                new GroupVersionResource("apps", "v1", "deployments"),
                                Examples.deployment("shop", "web", "nginx"),
                                knownObjects::namespace),
                        knownObjects)
                .getFirst()
                .outcome();
    }

    @Test
    void defaultsToWarnActionAndTheFailurePolicyOfEachPolicy() {
        assertThat(new Binder(new MapConfigurationPropertySource())
                        .bindOrCreate("davit.admission", AdmissionProperties.class))
                .isEqualTo(new AdmissionProperties(
                        Map.of(),
                        Action.Warn,
                        Map.of(),
                        null,
                        true,
                        false,
                        FailurePolicy.Fail,
                        null,
                        new AdmissionProperties.Scanning(true, Duration.ofHours(1), 500, 10_000, false)));
    }

    private PolicySet loadPolicies(Map<String, String> settings, Clock clock) {
        MapConfigurationPropertySource source = new MapConfigurationPropertySource();
        settings.forEach((name, value) -> source.put("davit.admission." + name, value));
        source.put("davit.admission.directory", directory.toUri().toString());
        return ConfiguredPolicies.load(
                new Binder(source).bindOrCreate("davit.admission", AdmissionProperties.class),
                List.of(),
                clock,
                ImageVerifier.offline());
    }
}
