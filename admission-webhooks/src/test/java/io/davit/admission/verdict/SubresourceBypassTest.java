package io.davit.admission.verdict;

import static io.davit.admission.verdict.TestPolicies.compile;
import static io.davit.admission.verdict.TestPolicies.validating;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SubresourceBypassTest {

    @ParameterizedTest
    @CsvSource(delimiterString = " | ", quoteCharacter = '"', textBlock = """
            CREATE, UPDATE | pods/resize | object.spec.containers.all(c, has(c.resources.limits))
            CREATE, UPDATE | pods/ephemeralcontainers | object.spec.containers.all(c, c.image == 'a')
            CREATE | pods/binding | !has(object.spec.nodeName)
            CREATE, DELETE | pods/eviction | false
            UPDATE | services/status | !has(object.status.loadBalancer.ingress)
            UPDATE | namespaces/finalize | has(object.spec.finalizers)
            UPDATE | replicationcontrollers/scale | object.spec['replicas'] < 5
            """)
    void warnsUntilThePolicyMatchesTheSubresource(String operations, String subresource, String expression) {
        String resource = subresource.substring(0, subresource.indexOf('/'));

        assertThat(compile(List.of(validating(operations, resource, expression)))
                        .warnings()
                        .get("own"))
                .contains(subresource);
        assertThat(compile(List.of(validating(operations, resource + ", " + subresource, expression)))
                        .warnings())
                .isEmpty();
    }

    @Test
    void warnsAboutASubresourceWithTheWrongOperation() {
        assertThat(compile(List.of(validating("CREATE", "pods, pods/resize", "has(object.spec.resources)")))
                        .warnings()
                        .get("own"))
                .contains("UPDATE of pods/resize");
    }
}
