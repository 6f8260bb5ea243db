package io.davit.registry.admission.podsecurity;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.json.Json;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PodSecurityResultTest {

    private static final EvaluatedPod POD_WITH_HOST_PORT =
            pod("{'containers':[{'name':'c','image':'i','ports':[{'hostPort':80}]}]}");
    private static final String HOST_PORT_VIOLATION = "hostPort (container \"c\" uses hostPort 80)";

    @Test
    void rejectsPodsAndAnnotatesTheEnforcedPolicy() {
        PodSecurityResult result = PodSecurityResult.ofPod(policy("enforce", "baseline"), POD_WITH_HOST_PORT);
        assertThat(result.rejectionReason())
                .isEqualTo("violates PodSecurity \"baseline:latest\": " + HOST_PORT_VIOLATION);
        assertThat(result.warning()).as("no warning beside a refusal").isEmpty();
        assertThat(result.auditAnnotations()).isEqualTo(Map.of("enforce-policy", "baseline:latest"));
    }

    @Test
    void warnsWithoutRejectingInWarnMode() {
        PodSecurityResult result = PodSecurityResult.ofPod(policy("warn", "baseline"), POD_WITH_HOST_PORT);
        assertThat(result.rejectionReason()).isEmpty();
        assertThat(result.warning()).isEqualTo("would violate PodSecurity \"baseline:latest\": " + HOST_PORT_VIOLATION);
        assertThat(result.auditAnnotations()).isEqualTo(Map.of("enforce-policy", "privileged:latest"));
    }

    @Test
    void recordsViolationsAsAuditAnnotations() {
        PodSecurityResult result = PodSecurityResult.ofPod(policy("audit", "baseline"), POD_WITH_HOST_PORT);
        assertThat(result.warning()).isEmpty();
        assertThat(result.auditAnnotations())
                .containsEntry(
                        "audit-violations", "would violate PodSecurity \"baseline:latest\": " + HOST_PORT_VIOLATION);
    }

    @Test
    void warnsInsteadOfRejectingPodTemplates() {
        PodSecurityResult result = PodSecurityResult.ofTemplate(policy("enforce", "baseline"), POD_WITH_HOST_PORT);
        assertThat(result)
                .isEqualTo(new PodSecurityResult(
                        "", "would violate PodSecurity \"baseline:latest\": " + HOST_PORT_VIOLATION, Map.of()));
    }

    @Test
    void fallsBackToRestrictedLevelForInvalidLabel() {
        PodSecurityResult result = PodSecurityResult.ofPod(policy("enforce", "strict"), POD_WITH_HOST_PORT);
        assertThat(result.rejectionReason())
                .startsWith("violates PodSecurity \"restricted:latest\": " + HOST_PORT_VIOLATION);
        assertThat(result.auditAnnotations())
                .containsEntry(
                        "error",
                        "Failed to parse policy: metadata.labels[pod-security.kubernetes.io/enforce]: Invalid value:"
                                + " \"strict\": must be one of privileged, baseline, restricted");
    }

    @Test
    void reevaluatesUpdatesOnlyForContainerOrImageChanges() {
        EvaluatedPod old =
                pod("{'containers':[{'name':'c','image':'i'}],'ephemeralContainers':[{'name':'e','image':'j'}]}");
        assertThat(PodUpdate.isSignificant(old, old)).isFalse();
        assertThat(PodUpdate.isSignificant(
                        pod("{'hostNetwork':true,'containers':[{'name':'c','image':'i','tty':true}],"
                                + "'ephemeralContainers':[{'name':'e','image':'j'}]}"),
                        old))
                .isFalse();
        assertThat(PodUpdate.isSignificant(pod("{'containers':[{'name':'c','image':'i'}]}"), old))
                .as("an ephemeral container less")
                .isFalse();
        assertThat(PodUpdate.isSignificant(pod("{'containers':[{'name':'c','image':'k'}]}"), old))
                .as("another image")
                .isTrue();
        assertThat(PodUpdate.isSignificant(
                        pod("{'containers':[{'name':'c','image':'i'}],'initContainers':[{'name':'n','image':'i'}]}"),
                        old))
                .as("one more")
                .isTrue();
        assertThat(PodUpdate.isSignificant(
                        pod(
                                "{'containers':[{'name':'c','image':'i'}],'ephemeralContainers':[{'name':'f','image':'j'}]}"),
                        old))
                .as("a new ephemeral one")
                .isTrue();
    }

    private static NamespacePolicy policy(String mode, String level) {
        return NamespacePolicy.of(Map.of(NamespacePolicy.LABEL_PREFIX + mode, level));
    }

    private static EvaluatedPod pod(String spec) {
        return EvaluatedPod.of(Json.parse(("{'spec':" + spec + "}").replace('\'', '"')));
    }
}
