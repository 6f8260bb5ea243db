package io.davit.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.GroupResource;
import io.davit.model.json.Json;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

class PoliciesByResourceTest {

    /** Each policy is the list of its resources. */
    private final PoliciesByResource<String> policyIndex = new PoliciesByResource<>(
            List.of("pods", "*", "services,pods/status,pods", "*/scale", "secrets"),
            PoliciesByResourceTest::constraintsFor);

    @Test
    void keepsWildcardAndExactMatchesInPolicyOrder() {
        assertThat(policyIndex.candidatesFor(new GroupResource("", "pods")))
                .containsExactly("pods", "*", "services,pods/status,pods", "*/scale");
        assertThat(policyIndex.candidatesFor(new GroupResource("", "secrets")))
                .containsExactly("*", "*/scale", "secrets");
        assertThat(policyIndex.candidatesFor(new GroupResource("apps", "deployments")))
                .containsExactly("*", "*/scale");
    }

    @Test
    void returnsNoPoliciesForExemptResources() {
        assertThat(policyIndex.candidatesFor(new GroupResource("authentication.k8s.io", "tokenreviews")))
                .isEmpty();
    }

    private static MatchConstraints constraintsFor(String resources) {
        ObjectNode match = Json.object();
        ArrayNode list = match.putArray("resourceRules").addObject().putArray("resources");
        List.of(resources.split(",")).forEach(list::add);
        return MatchConstraints.of(match);
    }
}
