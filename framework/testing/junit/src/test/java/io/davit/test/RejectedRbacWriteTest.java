package io.davit.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.RbacRule;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;

@OperatorTest
class RejectedRbacWriteTest {

    private static final String RBAC_GROUP = "rbac.authorization.k8s.io";
    private static final String RESERVED_NAME = "reserved";

    @SpringBootConfiguration
    @EnableAutoConfiguration
    @Import({OperatorPermissionsTest.Logins.class, Writer.class})
    static class Application {}

    @RbacRule(resources = "services", verbs = "get")
    @RbacRule(
            apiGroups = RBAC_GROUP,
            resources = {"roles", "rolebindings"},
            verbs = "create")
    @RbacRule(apiGroups = RBAC_GROUP, resources = "clusterroles", resourceNames = "admin", verbs = "bind")
    record Writer(KubernetesClient client) {}

    @Autowired
    private Writer writer;

    @Autowired
    private TestRun run;

    @BeforeAll
    static void createRolesAndPolicy(TestCluster cluster, KubernetesClient adminClient) {
        adminClient.resource(role("service-reader", "services")).create();
        adminClient.resource(role("endpoints-reader", "endpoints")).create();
        cluster.apply("""
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingAdmissionPolicy
                metadata: {name: reserved-rbac-name}
                spec:
                  matchConstraints:
                    resourceRules:
                      - {apiGroups: [rbac.authorization.k8s.io], apiVersions: [v1], operations: [CREATE], resources: ["*"]}
                  validations:
                    - {expression: "object.metadata.name != 'reserved'", reason: Forbidden}
                """);
        cluster.apply("""
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingAdmissionPolicyBinding
                metadata: {name: reserved-rbac-name}
                spec: {policyName: reserved-rbac-name, validationActions: [Deny]}
                """);
    }

    @Test
    void reportsABindingOfPermissionsThatTheOperatorLacks() {
        assertThat(denialsOf(binding("readers", "Role", "endpoints-reader")))
                .singleElement()
                .asString()
                .contains("may not bind roles endpoints-reader");
        assertThat(denialsOf(binding("admins", "ClusterRole", "cluster-admin")))
                .singleElement()
                .asString()
                .contains("may not bind clusterroles cluster-admin");
    }

    @Test
    void reportsARoleWithPermissionsThatTheOperatorLacks() {
        assertThat(denialsOf(role("reader", "endpoints")))
                .singleElement()
                .asString()
                .contains("may not escalate roles");
    }

    @Test
    void ignoresAnAdmissionDenialIfTheOperatorMayBindTheRole() {
        assertThat(denialsOf(binding(RESERVED_NAME, "ClusterRole", "admin"))).isEmpty();
    }

    @Test
    void ignoresAnAdmissionDenialIfTheOperatorHoldsTheRolesPermissions() {
        assertThat(denialsOf(binding(RESERVED_NAME, "Role", "service-reader"))).isEmpty();
        assertThat(denialsOf(role(RESERVED_NAME, "services"))).isEmpty();
    }

    private List<String> denialsOf(HasMetadata object) {
        assertThatThrownBy(() -> writer.client().resource(object).create())
                .isInstanceOfSatisfying(
                        KubernetesClientException.class,
                        rejection -> assertThat(rejection.getCode()).isEqualTo(403));
        return run.operators().describeDeniedRequests();
    }

    private static Role role(String name, String resource) {
        return new RoleBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .addNewRule()
                .withApiGroups("")
                .withResources(resource)
                .withVerbs("get")
                .endRule()
                .build();
    }

    private static RoleBinding binding(String name, String roleKind, String roleName) {
        return new RoleBindingBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withNewRoleRef(RBAC_GROUP, roleKind, roleName)
                .build();
    }
}
