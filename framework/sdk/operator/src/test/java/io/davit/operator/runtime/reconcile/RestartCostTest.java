package io.davit.operator.runtime.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Template;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Service;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Counts the requests for a dependent after a restart. */
@Tag("slow")
class RestartCostTest {

    @Operator(name = "sites")
    static final class Notes {
        @Desired
        ConfigMap note(Site site) {
            return new ConfigMapBuilder()
                    .addToData("note", site.getSpec().note())
                    .build();
        }
    }

    /** The API server replaces the target port. */
    @Operator(name = "sites")
    static final class Normalized {
        @Desired
        Service service(Site site) {
            return Template.of("spec: {ports: [{port: 80, targetPort: 0}]}").as(Service.class);
        }
    }

    @RegisterExtension
    final TestNamespace namespace = new TestNamespace();

    @RegisterExtension
    final SteppedOperator operator = new SteppedOperator(namespace);

    @Test
    void editOfADependentThatWasFoundUpToDateIsOneRequest() {
        List<String> requests = installAndRestart(new Notes());
        assertThat(requests).isEmpty();

        namespace.edit("a", "note: second");

        assertThat(operator.settle("a")).containsExactly("changed ConfigMap a");
        assertThat(requests).singleElement().asString().doesNotContain("dryRun");
    }

    @Test
    void normalizedDependentGetsOneDryRunAndNoWrite() {
        List<String> requests = installAndRestart(new Normalized());
        operator.settle("a");

        assertThat(requests).singleElement().asString().contains("dryRun");
    }

    private List<String> installAndRestart(Object bean) {
        operator.start(bean);
        namespace.createSite("a", 1);
        operator.settle("a");
        operator.start(bean);
        List<String> requests = namespace.recordRequests("PATCH .*/(configmaps|services)/.*");
        operator.settle("a");
        return requests;
    }
}
