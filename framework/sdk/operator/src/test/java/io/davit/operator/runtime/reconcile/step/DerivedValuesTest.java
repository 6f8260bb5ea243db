package io.davit.operator.runtime.reconcile.step;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Derived;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Reported;
import io.davit.operator.runtime.reconcile.Site;
import io.davit.operator.runtime.reconcile.SteppedOperator;
import io.davit.operator.runtime.reconcile.TestNamespace;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Each method receives its own copy of a derived value. */
class DerivedValuesTest {

    private record Settings(
            Map<String, String> labels,
            List<PodTemplateSpec> templates,
            TreeMap<String, String> sorted,
            Object client) {}

    @Operator(name = "sites")
    final class Sites {
        @Derived
        PodTemplateSpec template(Site site) {
            return newTemplate();
        }

        @Derived
        Settings settings(Site site) {
            TreeMap<String, String> sorted = new TreeMap<>(Comparator.reverseOrder());
            sorted.putAll(Map.of("a", "", "b", ""));
            return new Settings(new HashMap<>(Map.of("app", "web")), List.of(newTemplate()), sorted, client);
        }

        @Derived
        Map<String, String> labels(Site site) {
            return site.getMetadata().getLabels();
        }

        @Derived
        ConfigMap page(Site site) {
            return new ConfigMapBuilder()
                    .withNewMetadata()
                    .withName("page")
                    .endMetadata()
                    .build();
        }

        @Desired("first")
        ConfigMap first(
                Site site, PodTemplateSpec template, Settings settings, Map<String, String> labels, ConfigMap page) {
            template.getMetadata().getLabels().put("edited", "");
            settings.labels().put("edited", "");
            settings.templates().getFirst().getMetadata().getLabels().put("edited", "");
            labels.put("edited", "");
            site.getMetadata().getLabels().put("edited", "");
            page.getData().put("edited", "");
            return page;
        }

        @Reported
        Site.Status status(
                Site site,
                ConfigMap first,
                PodTemplateSpec template,
                Settings settings,
                Map<String, String> labels,
                ConfigMap page) {
            received.addAll(List.of(template, settings, labels, page));
            return new Site.Status("done", null);
        }
    }

    @RegisterExtension
    final TestNamespace namespace = new TestNamespace();

    @RegisterExtension
    final SteppedOperator operator = new SteppedOperator(namespace);

    private final Object client = new Object();
    private final List<Object> received = new ArrayList<>();

    @Test
    void methodCannotChangeADerivedValueForTheOthers() {
        operator.start(new Sites());
        namespace.createSite("a", 1);
        namespace.patch(Site.class, "a", "metadata: {labels: {team: red}}");

        assertThat(operator.step("a")).containsExactly("created ConfigMap page");

        assertThat(received).hasSize(4).asString().doesNotContain("edited");
        Settings settings = (Settings) received.get(1);
        assertThat(settings.sorted().keySet()).containsExactly("b", "a");
        assertThat(settings.client()).isSameAs(client);
    }

    private static PodTemplateSpec newTemplate() {
        return new PodTemplateSpecBuilder()
                .withNewMetadata()
                .addToLabels("app", "web")
                .endMetadata()
                .build();
    }
}
