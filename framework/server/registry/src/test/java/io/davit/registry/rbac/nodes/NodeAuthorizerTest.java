package io.davit.registry.rbac.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.rbac.Action;
import io.davit.rbac.Decision;
import io.davit.registry.TestRegistry;
import io.davit.registry.request.Caller;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One node has a pod with references of all kinds, the other has none. */
class NodeAuthorizerTest {

    private static final String OWN_NODE = "mine";
    private static final String OTHER_NODE = "other";
    private static final String UNRELATED_MESSAGE = "no relationship found between node 'other' and this object";

    private final TestRegistry localRegistry = new TestRegistry();

    @AfterEach
    void close() {
        localRegistry.close();
    }

    @BeforeEach
    void createPodAndVolumes() {
        localRegistry.create(localRegistry.target("v1/pods", "default", "web"), """
                {'metadata':{'name':'web'},'spec':{
                  'nodeName':'mine','serviceAccountName':'robot','imagePullSecrets':[{'name':'pull'}],
                  'volumes':[
                    {'name':'a','secret':{'secretName':'files'}},
                    {'name':'b','projected':{'sources':[{'configMap':{'name':'parts'}}]}},
                    {'name':'c','persistentVolumeClaim':{'claimName':'data'}},
                    {'name':'d','ephemeral':{'volumeClaimTemplate':{'spec':{
                      'accessModes':['ReadWriteOnce'],'resources':{'requests':{'storage':'1Gi'}}}}}}],
                  'containers':[{'name':'c','image':'i',
                    'env':[{'name':'E','valueFrom':{'secretKeyRef':{'name':'variable','key':'k'}}}],
                    'envFrom':[{'configMapRef':{'name':'variables'}}]}]}}""");
        localRegistry.create(localRegistry.target("v1/persistentvolumes", "", "disk"), """
                {'metadata':{'name':'disk'},'spec':{
                  'capacity':{'storage':'1Gi'},'accessModes':['ReadWriteOnce'],
                  'claimRef':{'namespace':'default','name':'data'},
                  'csi':{'driver':'d','volumeHandle':'h','nodePublishSecretRef':{'name':'mount','namespace':'drivers'}}}}""");
        localRegistry.create(localRegistry.target("v1/persistentvolumeclaims", "default", "data"), """
                {'metadata':{'name':'data'},'spec':{'volumeName':'disk',
                  'accessModes':['ReadWriteOnce'],'resources':{'requests':{'storage':'1Gi'}}}}""");
    }

    @Test
    void nodeCanReadObjectsReferencedByItsPods() {
        for (String secret : new String[] {"files", "pull", "variable"}) {
            assertAllowedOnlyForPodNode(getAction("secrets", "default", secret));
        }
        for (String map : new String[] {"parts", "variables"}) {
            assertAllowedOnlyForPodNode(getAction("configmaps", "default", map));
        }
        for (String pvc : new String[] {"data", "web-d"}) {
            assertAllowedOnlyForPodNode(getAction("persistentvolumeclaims", "default", pvc));
        }
        assertAllowedOnlyForPodNode(getAction("persistentvolumes", "", "disk"));
        assertAllowedOnlyForPodNode(getAction("secrets", "drivers", "mount"));
        assertAllowedOnlyForPodNode(getAction("pods", "default", "web"));
        assertAllowedOnlyForPodNode(
                new Action.OnResource("create", "", "serviceaccounts", "token", "default", "robot"));
    }

    @Test
    void nodeCannotReadUnrelatedObjects() {
        assertThat(decide(OWN_NODE, getAction("secrets", "default", "unused")).reason())
                .isEqualTo("no relationship found between node 'mine' and this object");
        assertThat(decide(OWN_NODE, getAction("secrets", "other", "files")).allowed())
                .isFalse();
        assertThat(decide(OWN_NODE, new Action.OnResource("list", "", "secrets", "", "default", ""))
                        .allowed())
                .isFalse();
        assertThat(decide(OWN_NODE, getAction("nodes", "", OWN_NODE)).allowed()).isTrue();
        assertThat(decide(OWN_NODE, getAction("nodes", "", OTHER_NODE)).allowed())
                .isFalse();
        assertThat(decide(OWN_NODE, new Action.OnResource("create", "", "namespaces", "", "", ""))
                        .allowed())
                .isFalse();
    }

    @Test
    void nodeListsOnlyItsOwnPods() {
        assertThat(decide(OWN_NODE, listPodsAction("spec.nodeName=mine")).allowed())
                .isTrue();
        assertThat(decide(OWN_NODE, listPodsAction("status.phase!=Failed,spec.nodeName=mine"))
                        .allowed())
                .isTrue();
        for (String selector : new String[] {"", "spec.nodeName!=mine", "spec.nodeName=other", "spec.nodeName"}) {
            assertThat(decide(OWN_NODE, listPodsAction(selector)).reason())
                    .as(selector)
                    .isEqualTo("can only list/watch pods with spec.nodeName field selector");
        }
    }

    @Test
    void nodeRenewsItsOwnLeaseOnly() {
        assertThat(decide(OWN_NODE, updateLeaseAction("kube-node-lease", OWN_NODE))
                        .allowed())
                .isTrue();
        assertThat(decide(OWN_NODE, updateLeaseAction("kube-node-lease", OTHER_NODE))
                        .allowed())
                .isFalse();
        assertThat(decide(OWN_NODE, updateLeaseAction("kube-system", OWN_NODE)).allowed())
                .isFalse();
    }

    @Test
    void ignoresANodeNameWithoutTheNodesGroup() {
        Decision decision = localRegistry
                .registry()
                .authorizer()
                .decide(
                        Caller.of("system:node:mine", "system:authenticated"),
                        getAction("secrets", "default", "files"));
        assertThat(decision.allowed()).isFalse();
    }

    private void assertAllowedOnlyForPodNode(Action action) {
        assertThat(decide(OWN_NODE, action).allowed()).as(action.toString()).isTrue();
        assertThat(decide(OTHER_NODE, action).reason()).as(action.toString()).isEqualTo(UNRELATED_MESSAGE);
    }

    private Decision decide(String node, Action action) {
        return localRegistry.registry().authorizer().decide(Caller.of("system:node:" + node, "system:nodes"), action);
    }

    private static Action getAction(String resource, String namespace, String name) {
        return new Action.OnResource("get", "", resource, "", namespace, name);
    }

    private static Action listPodsAction(String fieldSelector) {
        return new Action.OnResource("list", "", "pods", "", "", "", "v1", fieldSelector, "");
    }

    private static Action updateLeaseAction(String namespace, String name) {
        return new Action.OnResource("update", "coordination.k8s.io", "leases", "", namespace, name);
    }
}
