package io.davit.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.External;
import io.davit.operator.Operator;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

class AnnotationPlaceholdersTest {

    @Operator(name = "copies", selector = "team=${shop.team}")
    static class Copies {
        @External(every = "${shop.every:30s}", keep = true)
        String upload(ConfigMap source) {
            return "id";
        }
    }

    @Operator(name = "${shop.team}")
    static class Named extends Copies {}

    private static OperatorPlan readPlan(Map<String, Object> properties) {
        StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new MapPropertySource("test", properties));
        return OperatorPlan.of(Copies.class, environment::resolveRequiredPlaceholders);
    }

    @Test
    void resolvesSelectorsAndIntervals() {
        OperatorPlan plan = readPlan(Map.of("shop.team", "red"));

        assertThat(plan.selector()).isEqualTo("team=red");
        assertThat(plan.step("upload").resyncInterval()).hasSeconds(30);
    }

    @Test
    void rejectsMissingAndInvalidValues() {
        assertThatThrownBy(() -> readPlan(Map.of()))
                .hasMessageContaining("Copies: selector: Could not resolve placeholder 'shop.team'");
        assertThatThrownBy(() -> readPlan(Map.of("shop.team", "red", "shop.every", "often")))
                .hasMessageContaining("'often' is not a valid interval");
    }

    @Test
    void acceptsPlaceholdersAtBuildTimeExceptInNames() {
        assertThat(OperatorPlan.of(Copies.class).selector()).isEqualTo("team=${shop.team}");
        assertThatThrownBy(() -> OperatorPlan.of(Named.class)).hasMessageContaining("name must be a constant");
    }
}
