package io.davit.admission.resource;

import static io.davit.admission.verdict.TestPolicies.compile;
import static io.davit.admission.verdict.TestPolicies.validating;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admission.verdict.PolicySet;
import io.davit.model.meta.Meta;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class PolicyResourceStateTest {

    private final AtomicBoolean clusterResponds = new AtomicBoolean(true);
    private final PolicyResourceState state = new PolicyResourceState(
            each -> compile(List.of(each)),
            _ -> {
                if (!clusterResponds.get()) {
                    throw new IllegalStateException("unexpected response");
                }
            },
            false);

    @Test
    void keepsTheLastValidRevisionAfterAMisspelledField() {
        state.update(revision(1, "hostNetwork"));
        PolicySet valid = state.policies();

        state.update(revision(2, "hostNetwrok"));

        assertThat(state.policies()).isNotNull().isSameAs(valid);
        assertThat(state.readiness().message()).contains("Generation 1 remains in effect", "hostNetwrok");
        assertThat(state.lastValidRevision(revision(2, "hostNetwrok")))
                .isEqualTo(Revision.of(revision(1, "hostNetwork")));
    }

    @Test
    void activatesAnUndefinedFieldOnlyIfAnEarlierReleaseDid() {
        ObjectNode resource = revision(1, "hostNetwrok");
        state.update(resource);
        assertThat(state.policies()).isNull();

        resource.putObject("status").set("lastValid", Revision.of(resource).json());
        state.update(resource);
        state.update(resource);

        assertThat(state.policies()).isNotNull();
        assertThat(state.readiness().reason()).isEqualTo(Readiness.Reason.UndefinedField);
    }

    @Test
    void retriesAfterAnUnexpectedResponse() {
        clusterResponds.set(false);
        state.update(revision(1, "hostNetwork"));
        assertThat(state.readiness().isReady()).isFalse();

        clusterResponds.set(true);
        state.update(revision(1, "hostNetwork"));
        assertThat(state.readiness().isReady()).isTrue();
    }

    private static ObjectNode revision(int generation, String field) {
        ObjectNode resource =
                validating("CREATE", "pods", "!object.spec." + field).object();
        Meta.of(resource).node().put("generation", generation);
        return resource;
    }
}
