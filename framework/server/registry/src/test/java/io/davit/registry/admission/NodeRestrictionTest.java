package io.davit.registry.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.registry.LocalRegistry;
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

    private static final String NODE = "{'apiVersion':'v1','kind':'Node','metadata':{'name':'%s','labels':{'%s':'x'}}}";
    private static final String STATUS = "{'status':{'phase':'Running'}}";

    private final LocalRegistry localRegistry = new LocalRegistry();

    @BeforeEach
    void putPodsOnNodes() {
        for (String node : List.of("mine", "other")) {
            localRegistry.create(pod(""), """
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

    private ResourceTarget pod(String name) {
        return localRegistry.target("v1/pods", "default", name);
    }

    private ResourceTarget status(String name) {
        return new ResourceTarget(pod(name).servedVersion(), "default", name, "status");
    }

    private ResourceTarget node(String name) {
        return localRegistry.target("v1/nodes", "", name);
    }

    private WriteOptions asNode() {
        WriteOptions options = localRegistry.options("");
        Caller mine = new Caller("system:node:mine", "", List.of("system:nodes"), Map.of());
        return new WriteOptions(false, options.fieldValidation(), "", mine, warning -> {});
    }

    private static void assertForbidden(ThrowingCallable write, String reason) {
        assertThatThrownBy(write).hasMessageEndingWith(" is forbidden: " + reason);
    }

    @Test
    void nodesRegisterOnlyThemselves() {
        String label = "kubernetes.io/os";
        localRegistry.create(node(""), NODE.formatted("mine", label), asNode());

        assertForbidden(
                () -> localRegistry.create(node(""), NODE.formatted("other", label), asNode()),
                "node \"mine\" is not allowed to modify node \"other\"");
    }

    @Test
    void nodesCannotSetRestrictedFieldsOnThemselves() {
        String secure = "node-restriction.kubernetes.io/secure";
        assertForbidden(
                () -> localRegistry.create(node(""), NODE.formatted("mine", secure), asNode()),
                "node \"mine\" is not allowed to set the following labels: " + secure);

        localRegistry.create(node(""), NODE.formatted("mine", "example.com/any"), asNode());
        assertForbidden(
                () -> localRegistry.patch(node("mine"), "{'spec':{'taints':[]}}", Precondition.NONE, asNode()),
                "node \"mine\" is not allowed to modify taints");
    }

    @Test
    void nodesUpdateOnlyTheirOwnPodsStatus() {
        assertThat(localRegistry
                        .patch(status("on-mine"), STATUS, Precondition.NONE, asNode())
                        .path("status")
                        .path("phase")
                        .asString())
                .isEqualTo("Running");
        assertForbidden(
                () -> localRegistry.patch(status("on-other"), STATUS, Precondition.NONE, asNode()),
                "node \"mine\" can only update pod status for pods with spec.nodeName set to itself");
    }

    @Test
    void nodesDeleteOnlyTheirPods() {
        assertForbidden(
                () -> localRegistry.registry().deleter().delete(pod("on-other"), DeleteRequest.DEFAULT, asNode()),
                "node \"mine\" can only delete pods with spec.nodeName set to itself");
        localRegistry.registry().deleter().delete(pod("on-mine"), DeleteRequest.DEFAULT, asNode());
    }

    @Test
    void nodesCreateOnlyTheirOwnMirrorPods() {
        assertForbidden(
                () -> localRegistry.create(
                        pod(""),
                        "{'apiVersion':'v1','kind':'Pod','metadata':{'name':'new'},'spec':{'containers':[{'name':'c','image':'i'}]}}",
                        asNode()),
                "pod does not have \"kubernetes.io/config.mirror\" annotation, node \"mine\" can only create mirror pods");
    }

    @Test
    void nodesRenewOnlyTheirOwnLease() {
        ResourceTarget lease = localRegistry.target("coordination.k8s.io/v1/leases", "default", "");

        assertForbidden(
                () -> localRegistry.create(
                        lease,
                        "{'apiVersion':'coordination.k8s.io/v1','kind':'Lease','metadata':{'name':'mine'}}",
                        asNode()),
                "can only access leases in the \"kube-node-lease\" system namespace");
    }
}
