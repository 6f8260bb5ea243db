package io.davit.test;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.Conversion;
import io.davit.operator.FieldConversion;
import io.davit.operator.ListKeys;
import io.fabric8.generator.annotation.Required;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RoundTripTest {
    @Group("example.org")
    @Version(value = "v1", storage = false)
    @Kind("Note")
    public static class V1 extends CustomResource<V1.Spec, Void> implements Namespaced {
        private static final long serialVersionUID = 1;

        public record Spec(@Required Integer size, String limit, Boolean legacy) {}
    }

    @Group("example.org")
    @Version(value = "v2", storage = false)
    @Kind("Note")
    public static class V2 extends CustomResource<V2.Spec, Void> implements Namespaced {
        private static final long serialVersionUID = 1;

        public record Spec(@Required Integer replicas, Long limit, Boolean modern) {}
    }

    private static final FieldConversion<V1, V2> COMPLETE = FieldConversion.between(V1.class, V2.class)
            .rename("spec.size", "spec.replicas")
            .convert("spec.limit", (String text) -> Long.valueOf(text), Object::toString)
            .dropped("spec.legacy");

    @Test
    @Tag("slow")
    void acceptsAConversionThatCoversEveryDifference() {
        assertThatCode(RoundTrip.of(COMPLETE).with("spec.limit", random -> "0" + random.nextInt(9))::verify)
                .doesNotThrowAnyException();
    }

    @Test
    void reportsEachDifferenceThatNothingCovers() {
        assertThatThrownBy(RoundTrip.of(FieldConversion.between(V1.class, V2.class))::verify)
                .hasMessageContainingAll(
                        "spec.limit is string in v1, but integer (int64) in v2",
                        "spec.replicas is required in v2",
                        "rename(\"spec.size\", \"spec.replicas\")",
                        "dropped(\"spec.legacy\")");
    }

    @Test
    void reportsAValueThatAFunctionRejects() {
        assertThatThrownBy(RoundTrip.of(COMPLETE)::verify)
                .hasMessageStartingWith("v1 cannot be converted to v2: spec.limit")
                .hasCauseInstanceOf(NumberFormatException.class);
    }

    record OldRoute(String host) {}

    record Route(String host, Integer weight) {}

    @Group("example.org")
    @Version("v1")
    @Kind("Router")
    public static class OldRouter extends CustomResource<OldRouter.Spec, Void> {
        private static final long serialVersionUID = 1;

        public record Spec(List<OldRoute> rules, List<OldRoute> mirrors) {}
    }

    @Group("example.org")
    @Version(value = "v2", storage = false)
    @Kind("Router")
    public static class Router extends CustomResource<Router.Spec, Void> {
        private static final long serialVersionUID = 1;

        public record Spec(
                List<Route> routes, @ListKeys("host") List<Route> mirrors, List<Route> fallbacks) {}
    }

    @Test
    void asksForTheKeysOfAListWhoseElementsHaveAFieldInOnlyOneVersion() {
        assertThatThrownBy(
                        RoundTrip.of(FieldConversion.between(OldRouter.class, Router.class)
                                .rename("spec.rules", "spec.routes"))::verify)
                .hasMessageContainingAll("only v2 has spec.routes[*].weight", "give spec.routes @ListKeys")
                .hasMessageNotContainingAny("mirrors", "fallbacks");
    }

    static class Forgetful implements Conversion<V1, V2> {
        @Override
        public V2 fromStored(V1 stored) {
            return new V2();
        }

        @Override
        public V1 toStored(V2 other) {
            return new V1();
        }
    }

    @Test
    void reportsWhatAConversionBeanForgets() {
        assertThatThrownBy(RoundTrip.of(new Forgetful())::verify)
                .hasMessageStartingWith("v1 loses data in a conversion to v2");
    }
}
