package io.davit.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.davit.operator.BeforeDisruption;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.TargetCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TargetValidatorTest {

    @Operator(name = "valid")
    static class Valid {

        @TargetCluster
        String zone(Service service) {
            return "eu";
        }

        @Desired(in = "zone")
        ConfigMap copy(Service service) {
            return new ConfigMap();
        }

        @Desired
        ConfigMap original(Service service) {
            return new ConfigMap();
        }
    }

    @Test
    void selectsTheTargetFirstAndDeletesItsObjectsWithAFinalizer() {
        OperatorPlan plan = OperatorPlan.of(Valid.class);

        assertThat(plan.step("copy").inputStepNames()).containsExactly("zone");
        assertThat(plan.hasOwnerReference(plan.step("copy"))).isFalse();
        assertThat(plan.needsFinalizer()).isTrue();
    }

    @Operator(name = "invalid")
    static class Invalid {

        @TargetCluster
        Optional<String> zone(Service service) {
            return Optional.empty();
        }

        @Related(in = "eu")
        Ref<Secret> login(Service service) {
            return Ref.to("login");
        }

        @Desired(in = "zone", partial = true)
        Secret stamp(Service service, Secret login) {
            return login;
        }

        @Desired(in = "zone")
        ClusterRole role(Service service) {
            return new ClusterRole();
        }

        @Desired(in = "zone")
        Pod member(Service service) {
            return new Pod();
        }

        @BeforeDisruption("member")
        void drain(Service service, Pod pod) {}
    }

    @Test
    void rejectsWhatATargetCannotHold() {
        assertThatExceptionOfType(InvalidOperatorException.class)
                .isThrownBy(() -> OperatorPlan.of(Invalid.class))
                .withMessageContainingAll(
                        "Invalid.zone returns Optional<String>; return the name of a target",
                        "Invalid.login: 'eu' is not a @TargetCluster method",
                        "Invalid.stamp is partial, which is not supported in a target",
                        "Invalid.role: ClusterRole is cluster-scoped",
                        "Invalid.member has a guard, which is not supported in a target");
    }
}
