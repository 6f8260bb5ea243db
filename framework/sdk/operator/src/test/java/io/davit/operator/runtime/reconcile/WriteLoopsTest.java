package io.davit.operator.runtime.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Derived;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Related;
import io.davit.operator.Selection;
import io.davit.operator.runtime.reconcile.step.Report;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A write that a changed input explains is no loop. */
class WriteLoopsTest {
    private static final int CHANGES = 25;

    @Operator(name = "sites")
    static final class Routes {
        @Related
        Selection<Secret> routes(Site site) {
            return Selection.labelled("route", "true");
        }

        @Derived
        String text(Site site, List<Secret> routes) {
            return routes.size() + " " + site.getMetadata().getLabels();
        }

        @Desired
        ConfigMap page(Site site, String text) {
            return new ConfigMapBuilder().addToData("text", text).build();
        }
    }

    @Operator(name = "sites")
    static final class Tokens {
        @Derived
        String token(Site site) {
            return UUID.randomUUID().toString();
        }

        @Desired
        ConfigMap page(Site site, String token) {
            return new ConfigMapBuilder()
                    .addToData("text", site.getSpec().note())
                    .addToData("token", token)
                    .build();
        }
    }

    @RegisterExtension
    final TestNamespace namespace = new TestNamespace();

    @RegisterExtension
    final SteppedOperator operator = new SteppedOperator(namespace);

    @Test
    void everyChangeOfARelatedObjectOrALabelArrives() {
        start(new Routes());
        for (int i = 1; i <= CHANGES; i++) {
            namespace.create(Secret.class, "route-" + i, "");
            namespace.patch(Secret.class, "route-" + i, "metadata: {labels: {route: 'true'}}");
            assertThat(operator.step("a")).containsExactly("changed ConfigMap a");
            namespace.patch(Site.class, "a", "metadata: {labels: {chart: v%d}}".formatted(i));
            assertThat(operator.step("a")).containsExactly("changed ConfigMap a");
        }

        assertThat(namespace.condition("a", "Ready")).startsWith("True");
    }

    @Test
    void loopIsSlowedDownAndReportedButAnEditArrivesAtOnce() {
        start(new Tokens());

        Report postponed = IntStream.range(0, CHANGES)
                .mapToObj(any -> operator.reconcile("a"))
                .filter(Report::hasProblems)
                .findFirst()
                .orElseThrow();
        assertThat(postponed.requeue().delay()).isBetween(Duration.ZERO, Duration.ofSeconds(2));
        assertThat(namespace.condition("a", "Ready"))
                .startsWith("False WriteLoop")
                .contains("a different data.token");

        namespace.edit("a", "note: edited");
        operator.reconcile("a");
        assertThat(namespace.get(ConfigMap.class, "a").getData()).containsEntry("text", "edited");
    }

    private void start(Object bean) {
        operator.start(bean);
        namespace.createSite("a", 1);
        operator.reconcile("a");
    }
}
