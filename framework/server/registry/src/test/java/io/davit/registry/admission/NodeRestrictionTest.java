package io.davit.registry.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.registry.TestRegistry;
import io.davit.registry.request.Caller;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.write.DeleteRequest;
import io.davit.registry.write.Precondition;
import io.davit.registry.write.WriteOptions;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NodeRestrictionTest {

    private static final String NODE_JSON_TEMPLATE =
            "{'apiVersion':'v1','kind':'Node','metadata':{'name':'%s','labels':{'%s':'x'}}}";
    private static final String STATUS_PATCH = "{'status':{'phase':'Running'}}";

    private final TestRegistry localRegistry = new TestRegistry();

    @BeforeEach
    void putPodsOnNodes() {
        for (String node : List.of("mine", "other")) {
            localRegistry.create(podTarget(""), """
                    {'apiVersion':'v1','kind':'Pod','metadata':{'name':'on-%s'},
                     'spec':{'nodeName':'%s','containers':[{'name':'c','image':'i'}]}}""".formatted(node, node));
        }
    }

    @BeforeEach
    void grantNodesAllPermissions() {
        localRegistry.create(localRegistry.target("rbac.authorization.k8s.io/v1/clusterroles", "", ""), """
                {'apiVersion':'rbac.authorization.k8s.io/v1','kind':'ClusterRole','metadata':{'name':'any'},
                 'rules':[{'apiGroups':['*'],'resources':['*'],'verbs':['*']}]}""");
        localRegistry.create(localRegistry.target("rbac.authorization.k8s.io/v1/clusterrolebindings", "", ""), """
                {'apiVersion':'rbac.authorization.k8s.io/v1','kind':'ClusterRoleBinding','metadata':{'name':'any'},
                 'roleRef':{'apiGroup':'rbac.authorization.k8s.io','kind':'ClusterRole','name':'any'},
                 'subjects':[{'apiGroup':'rbac.authorization.k8s.io','kind':'Group','name':'system:nodes'}]}""");
    }

    @AfterEach
    void close() {
        localRegistry.close();
    }

    private ResourceTarget podTarget(String name) {
        return localRegistry.target("v1/pods", "default", name);
    }

    private ResourceTarget podStatusTarget(String name) {
        return new ResourceTarget(podTarget(name).servedVersion(), "default", name, "status");
    }

    private ResourceTarget nodeTarget(String name) {
        return localRegistry.target("v1/nodes", "", name);
    }

    private WriteOptions nodeWriteOptions() {
        WriteOptions options = localRegistry.writeOptions("");
        Caller mine = new Caller("system:node:mine", "", List.of("system:nodes"), Map.of());
        return new WriteOptions(false, options.fieldValidation(), "", mine, warning -> {});
    }

    private static void assertForbidden(ThrowingCallable write, String reason) {
        assertThatThrownBy(write).hasMessageEndingWith(" is forbidden: " + reason);
    }

    @Test
    void rejectsNodeCreatingAnotherNode() {
        String label = "kubernetes.io/os";
        localRegistry.create(nodeTarget(""), NODE_JSON_TEMPLATE.formatted("mine", label), nodeWriteOptions());

        assertForbidden(
                () -> localRegistry.create(
                        nodeTarget(""), NODE_JSON_TEMPLATE.formatted("other", label), nodeWriteOptions()),
                "node \"mine\" is not allowed to modify node \"other\"");
    }

    @Test
    void rejectsNodeSettingRestrictedLabelsOrTaints() {
        String secure = "node-restriction.kubernetes.io/secure";
        assertForbidden(
                () -> localRegistry.create(
                        nodeTarget(""), NODE_JSON_TEMPLATE.formatted("mine", secure), nodeWriteOptions()),
                "node \"mine\" is not allowed to set the following labels: " + secure);

        localRegistry.create(
                nodeTarget(""), NODE_JSON_TEMPLATE.formatted("mine", "example.com/any"), nodeWriteOptions());
        assertForbidden(
                () -> localRegistry.patch(
                        nodeTarget("mine"), "{'spec':{'taints':[]}}", Precondition.NONE, nodeWriteOptions()),
                "node \"mine\" is not allowed to modify taints");
    }

    @Test
    void rejectsStatusUpdateOfPodOnAnotherNode() {
        assertThat(localRegistry
                        .patch(podStatusTarget("on-mine"), STATUS_PATCH, Precondition.NONE, nodeWriteOptions())
                        .path("status")
                        .path("phase")
                        .asString())
                .isEqualTo("Running");
        assertForbidden(
                () -> localRegistry.patch(
                        podStatusTarget("on-other"), STATUS_PATCH, Precondition.NONE, nodeWriteOptions()),
                "node \"mine\" can only update pod status for pods with spec.nodeName set to itself");
    }

    @Test
    void rejectsDeletionOfPodOnAnotherNode() {
        assertForbidden(
                () -> localRegistry
                        .registry()
                        .deleter()
                        .delete(podTarget("on-other"), DeleteRequest.DEFAULT, nodeWriteOptions()),
                "node \"mine\" can only delete pods with spec.nodeName set to itself");
        localRegistry.registry().deleter().delete(podTarget("on-mine"), DeleteRequest.DEFAULT, nodeWriteOptions());
    }

    @Test
    void rejectsNodeCreatingNonMirrorPod() {
        assertForbidden(
                () -> localRegistry.create(
                        podTarget(""),
                        "{'apiVersion':'v1','kind':'Pod','metadata':{'name':'new'},'spec':{'containers':[{'name':'c','image':'i'}]}}",
                        nodeWriteOptions()),
                "pod does not have \"kubernetes.io/config.mirror\" annotation, node \"mine\" can only create mirror pods");
    }

    @Test
    void rejectsLeaseOutsideNodeLeaseNamespace() {
        ResourceTarget lease = localRegistry.target("coordination.k8s.io/v1/leases", "default", "");

        assertForbidden(
                () -> localRegistry.create(
                        lease,
                        "{'apiVersion':'coordination.k8s.io/v1','kind':'Lease','metadata':{'name':'mine'}}",
                        nodeWriteOptions()),
                "can only access leases in the \"kube-node-lease\" system namespace");
    }
}
