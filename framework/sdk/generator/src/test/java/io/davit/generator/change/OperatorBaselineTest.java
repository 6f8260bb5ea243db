package io.davit.generator.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.generator.samples.webpage.WebPage;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.TargetCluster;
import io.davit.operator.plan.OperatorPlan;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OperatorBaselineTest {

    @Operator
    static class First {
        @Desired
        Secret login(WebPage page) {
            return new Secret();
        }

        @Desired
        ServiceAccount account(WebPage page) {
            return new ServiceAccount();
        }
    }

    @Operator
    static class Harmful {
        @Desired("login")
        Secret login(WebPage page) {
            return new Secret();
        }
    }

    @Operator(retired = ServiceAccount.class)
    static class Safe {
        @Desired
        Secret renamedMethod(WebPage page) {
            return new Secret();
        }
    }

    @Operator(retired = ServiceAccount.class)
    static class Moved {
        @TargetCluster
        String region(WebPage page) {
            return "eu";
        }

        @Desired(in = "region")
        Secret login(WebPage page) {
            return new Secret();
        }
    }

    @Operator(name = "pages")
    static class Renamed extends First {}

    private static List<String> breakingChangesTo(Class<?> next) {
        String baseline = OperatorBaseline.serialize(List.of(OperatorPlan.of(First.class)));
        return OperatorBaseline.changesSince(baseline, List.of(OperatorPlan.of(next))).stream()
                .map(BreakingChange::toString)
                .toList();
    }

    @Test
    void reportsARenamedDependentAndADroppedKind() {
        assertThat(breakingChangesTo(Harmful.class))
                .satisfiesExactly(
                        change -> assertThat(change).contains("Secret changes from @Desired to @Desired(\"login\")"),
                        change -> assertThat(change).contains("@Operator(retired = ServiceAccount.class)"));
    }

    @Test
    void reportsAKindThatMovesToATargetOrBack() {
        String moved = OperatorBaseline.serialize(List.of(OperatorPlan.of(Moved.class)));

        assertThat(breakingChangesTo(Moved.class))
                .singleElement()
                .asString()
                .contains("@Operator(retired = Secret.class)");
        assertThat(OperatorBaseline.changesSince(moved, List.of(OperatorPlan.of(First.class))))
                .singleElement()
                .asString()
                .contains("Secret in a target", "@TargetCluster(retired = Secret.class)");
        assertThat(OperatorBaseline.changesSince(moved, List.of(OperatorPlan.of(Moved.class))))
                .isEmpty();
    }

    @Test
    void reportsARenamedOperator() {
        assertThat(breakingChangesTo(Renamed.class))
                .singleElement()
                .asString()
                .contains("@Operator(name = \"webpages.example.com\")");
    }

    @Test
    void acceptsSafeChanges() {
        assertThat(breakingChangesTo(Safe.class)).isEmpty();
        assertThat(OperatorBaseline.changesSince(
                        OperatorBaseline.serialize(List.of()), List.of(OperatorPlan.of(First.class))))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "[", "a: b", "operators: [null]", "operators: [{name: a}]"})
    void rejectsMalformedBaselineFile(String text) {
        assertThatThrownBy(() -> OperatorBaseline.changesSince(text, List.of()))
                .hasMessageStartingWith("operators.lock: ");
    }
}
