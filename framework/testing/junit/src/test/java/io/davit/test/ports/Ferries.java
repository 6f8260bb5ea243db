package io.davit.test.ports;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.TargetCluster;
import io.davit.operator.Template;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import java.util.Optional;

@Operator
class Ferries {

    @TargetCluster
    String port(Ferry ferry) {
        return ferry.getSpec().port();
    }

    @Desired(in = "port")
    ConfigMap berth(Ferry ferry) {
        return new ConfigMapBuilder().addToData("length", "30").build();
    }

    /** No rule lets the operator bind this role. */
    @Desired(in = "port")
    Optional<RoleBinding> captain(Ferry ferry) {
        return ferry.getSpec().privileged() ? Optional.of(Template.of("""
                        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
                        subjects: [{kind: User, name: captain}]
                        """).as(RoleBinding.class)) : Optional.empty();
    }
}
