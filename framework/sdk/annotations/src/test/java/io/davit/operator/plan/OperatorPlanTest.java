package io.davit.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.davit.operator.Check;
import io.davit.operator.Cleanup;
import io.davit.operator.Defaults;
import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Now;
import io.davit.operator.Operator;
import io.davit.operator.Ready;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.Reported;
import io.davit.operator.Selection;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OperatorPlanTest {

    @Group("example.com")
    @Version("v1")
    static class Page extends CustomResource<Page.Spec, Page.Status> implements Namespaced {
        record Spec(String html) {}

        record Status(String url) {}
    }

    @Operator(retired = Service.class)
    static class Pages {
        @Reported
        Page.Status status(Page page, URI outside, List<Pod> pods) {
            return new Page.Status("");
        }

        @External(keep = true)
        URI outside(Page page, @Ready Deployment server, Now now) {
            return URI.create("");
        }

        @Desired
        Deployment server(Page page, ConfigMap html, Optional<Secret> issuer) {
            return new Deployment();
        }

        @Desired
        ConfigMap html(Page page, Optional<ConfigMap> html) {
            return new ConfigMap();
        }

        @Related
        Optional<Ref<Secret>> issuer(Page page) {
            return Optional.empty();
        }

        @Related
        Selection<Pod> pods(Page page) {
            return Selection.all();
        }

        @Check
        void valid(Page page) {}

        @Defaults
        Page.Spec filled(Page page) {
            return page.getSpec();
        }
    }

    @Test
    void ordersMethodsByTheirDependencies() {
        OperatorPlan plan = OperatorPlan.of(Pages.class);

        assertThat(plan.steps())
                .extracting(Step::name)
                .containsExactly("filled", "valid", "issuer", "pods", "html", "server", "outside", "status");
        assertThat(plan.name()).isEqualTo("pages.example.com");
        assertThat(plan.resource()).isEqualTo(Page.class);
        assertThat(plan.retired()).isEqualTo(List.of(Service.class));
        assertThat(plan.needsFinalizer()).isFalse();
    }

    @Test
    void resolvesTheSourceOfEachParameter() {
        OperatorPlan plan = OperatorPlan.of(Pages.class);

        assertThat(findStep(plan, "html").inputs())
                .containsExactly(new Input.Resource(), new Input.Previous(Shape.Cardinality.OPTIONAL));
        assertThat(findStep(plan, "outside").inputs())
                .containsExactly(
                        new Input.Resource(),
                        new Input.Result("server", Shape.Cardinality.ONE, true),
                        new Input.Time());
    }

    @Operator
    static class Across {
        @Desired(anyNamespace = true)
        Secret copy(Page page) {
            return new Secret();
        }
    }

    @Test
    void requiresFinalizerForCrossNamespaceDependents() {
        assertThat(OperatorPlan.of(Across.class).needsFinalizer()).isTrue();
    }

    static class Misspelt {
        @Desired
        Deployment server(Page page, ConfigMap htm, Secret html) {
            return new Deployment();
        }

        @Desired
        ConfigMap html(Page page) {
            return new ConfigMap();
        }

        @Desired
        Deployment worker(Page page, Deployment worker) {
            return new Deployment();
        }

        @Desired
        Optional<Service> door(Page page) {
            return Optional.empty();
        }

        @Reported
        String status(Page page, Service door) {
            return "";
        }

        @External
        URI outside(Page page) {
            return URI.create("");
        }

        @Related
        Ref<HasMetadata> any(Page page, Now now) {
            return Ref.to("");
        }
    }

    @Test
    void reportsAllErrorsWithSuggestedFixes() {
        assertThat(validationErrors(Misspelt.class))
                .containsExactlyInAnyOrder(
                        "Misspelt.server: no method named 'htm' provides this parameter; did you mean 'html'?",
                        "Misspelt.server: 'html' is a ConfigMap, not a Secret",
                        "Misspelt.worker: 'worker' is the method's previous result, which may not exist yet; declare it as Optional<Deployment>",
                        "Misspelt.status: 'door' may be absent; declare it as Optional<Service>",
                        "Misspelt.status returns String; the status or a Condition of Page is Status",
                        "Misspelt.outside manages an external resource; add a @Cleanup method or set keep = true",
                        "Misspelt.any returns HasMetadata; return one kind, such as ConfigMap, an Optional or a List of it",
                        "Misspelt.server and .worker both return a Deployment; distinguish them with @Desired(\"worker\")");
    }

    static class Circle {
        @Desired
        Deployment a(Page page, ConfigMap b) {
            return new Deployment();
        }

        @Desired
        ConfigMap b(Page page, Secret c) {
            return new ConfigMap();
        }

        @Desired
        Secret c(Page page, ConfigMap b) {
            return new Secret();
        }
    }

    @Test
    void reportsDependencyCycles() {
        assertThat(validationErrors(Circle.class))
                .singleElement()
                .asString()
                .startsWith("Circle.b and .c form a dependency cycle");
    }

    static class Namespaces {
        @Desired
        ConfigMap mark(Namespace namespace) {
            return new ConfigMap();
        }
    }

    @Test
    void requiresOperatorNameForBuiltInKinds() {
        assertThat(validationErrors(Namespaces.class))
                .singleElement()
                .asString()
                .contains("Namespace is not a custom resource", "@Operator(name = ");
    }

    static class Late {
        @Desired
        ConfigMap html(Page page) {
            return new ConfigMap();
        }

        @Cleanup
        void drop(Page page, ConfigMap html) {}
    }

    @Test
    void rejectsNonOptionalCleanupParameter() {
        assertThat(validationErrors(Late.class))
                .containsExactly("Late.drop: 'html' may be missing during cleanup; declare it as Optional<ConfigMap>");
    }

    private static List<String> validationErrors(Class<?> type) {
        return catchThrowableOfType(InvalidOperatorException.class, () -> OperatorPlan.of(type))
                .errors();
    }

    private static Step findStep(OperatorPlan plan, String name) {
        return plan.steps().stream()
                .filter(step -> step.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
