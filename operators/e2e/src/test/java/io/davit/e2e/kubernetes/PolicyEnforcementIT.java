package io.davit.e2e.kubernetes;

import static io.davit.e2e.kubernetes.Node.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Guide;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The webhook service's chart and image under the failures that the guide describes. */
@Tag("e2e")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PolicyEnforcementIT {

    private static final String POD_SELECTOR_FLAGS =
            "--namespace policies --selector app.kubernetes.io/name=davit-admission-webhooks";
    private static final String SCALE_COMMAND =
            "kubectl --namespace policies scale deployment/policies-davit-admission-webhooks --replicas ";
    private static final String CREATE_POD_COMMAND = "kubectl run web --image nginx:1.29 --dry-run=server";

    private Node node;
    private Guide guide;

    @BeforeAll
    void install(@TempDir Path directory) throws Exception {
        guide = Guide.readPage("policy-enforcement.md");
        node = new Node(directory);
        node.start(System.getProperty("kubernetes.oldest"));
        node.importImage("davit-admission-webhooks");
        installService();
        node.apply(Guide.readPage("webhook-service.md").yamlContaining("name: team-label"));
    }

    @AfterAll
    void stop() throws Exception {
        node.stop();
    }

    @Test
    @Order(1)
    void reportsThatTheApiServerCannotReachThePods() throws Exception {
        awaitConditionReason("team-label", "Active");

        node.run(
                "iptables --insert OUTPUT --protocol tcp --destination 10.244.0.0/24 --dport 9443 --match conntrack --ctstate DNAT --jump DROP");

        node.run("! " + guide.commandContaining("helm test"));
        assertThat(node.run("kubectl --namespace policies logs policies-davit-admission-webhooks-test"))
                .contains("Policies are not being evaluated");
        awaitConditionReason("team-label", "WebhookUnavailable");
        eventually(() ->
                assertThat(node.run("kubectl --namespace policies get events")).contains("WebhookUnavailable"));
        awaitRejection("failed calling webhook");
    }

    @Test
    @Order(2)
    void isReachableWithHostNetwork() throws Exception {
        node.run("helm upgrade policies charts/admission-webhooks --namespace policies --reuse-values --wait --values "
                + node.writeTempFile(guide.yamlContaining("excludedNamespaces") + """

        hostNetwork: true
        replicas: 1
        webhooks: {port: 9444}
        policies: {ready: {host-access: Deny}, reads: [{apiGroups: [""], resources: [configmaps]}]}
        """));

        awaitRejection("(team-label)");
        node.run(guide.commandContaining("helm test"));
    }

    /** The cluster has 100 MB of ConfigMaps, which the policy both looks up and has scanned. */
    @Test
    @Order(3)
    void isolatesPolicyThatExceedsMemoryBudget() throws Exception {
        node.apply("""
        apiVersion: davit.io/v1
        kind: ValidatingPolicy
        metadata: {name: settings, annotations: {davit.io/lookups: "maps: {apiVersion: v1, kind: ConfigMap}"}}
        spec:
          validationActions: [Audit]
          matchConstraints:
            resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]
          validations: [{expression: "'settings' in variables.maps"}]
        """);

        awaitConditionReason("settings", "OverBudget");
        eventually(() -> assertThat(node.run("kubectl logs --tail -1 " + POD_SELECTOR_FLAGS))
                .containsSubsequence("memory budget", "Scanned"));
        assertThat(node.get("pods " + POD_SELECTOR_FLAGS).findValuesAsString("restartCount"))
                .containsOnly("0");
        awaitRejection("(team-label)");
        node.run("kubectl delete validatingpolicies.davit.io settings");
    }

    /** No replica can start until a controller has removed the taint of the new Node, which a policy matches. */
    @Test
    @Order(4)
    void recoversFromTheLossOfAllPodsAndARebootOfTheNode() throws Exception {
        node.apply("""
        apiVersion: davit.io/v1
        kind: ValidatingPolicy
        metadata: {name: nodes}
        spec:
          validationActions: [Deny]
          matchConstraints:
            resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [nodes]}]
          validations: [{expression: "!object.metadata.?labels.forbidden.hasValue()"}]
        """);
        node.run("kubectl create namespace kube-flannel");
        List<String> namespaces = List.of("default", "kube-flannel");
        for (String namespace : namespaces) {
            node.apply("""
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: agent, namespace: %s}
            spec:
              replicas: 0
              selector: {matchLabels: {team: a}}
              template:
                metadata: {labels: {team: a}}
                spec: {containers: [{name: agent, image: "nginx:1.29"}]}
            """.formatted(namespace));
        }
        String labelNode = "! kubectl label node node forbidden=true --dry-run=server";
        eventually(() -> assertThat(node.run(labelNode)).contains("(nodes)"));

        startOutage();
        assertThat(node.run(labelNode)).contains("failed calling webhook");
        for (String namespace : namespaces) {
            node.run("kubectl scale deployment agent --replicas 1 --namespace " + namespace);
        }
        eventually(() -> assertThat(node.get("pods --namespace kube-flannel").path("items"))
                .hasSize(1));
        eventually(() -> assertThat(node.get("deployment/agent").path("status").toString())
                .contains("failed calling webhook"));
        node.run("kubectl delete node node");
        node.run("kubectl delete pods --all --all-namespaces --force");
        node.run(SCALE_COMMAND + 1);

        node.reboot();

        awaitRejection("(team-label)");
        for (String namespace : namespaces) {
            node.run("kubectl wait deployment agent --for condition=Available --timeout 4m --namespace " + namespace);
        }
    }

    @Test
    @Order(5)
    void failsClosedWhenWebhookIsDownUntilBypassed() throws Exception {
        startOutage();
        node.run("kubectl create service clusterip web --tcp 80");

        node.run(guide.commandContaining("kubectl patch"));
        eventually(() -> node.run(CREATE_POD_COMMAND));

        node.run(SCALE_COMMAND + 1);
        awaitRejection("(team-label)");
    }

    /** No replica is left that could unregister the webhooks. */
    @Test
    @Order(6)
    void blocksNothingAfterAnUninstallationDuringAnOutage() throws Exception {
        startOutage();

        node.run(Guide.readPage("policies-overview.md").commandContaining("helm uninstall"));

        eventually(() -> node.run(CREATE_POD_COMMAND));
    }

    @Test
    @Order(7)
    void blocksNothingAfterItsNamespaceIsDeletedDuringAnOutage() throws Exception {
        installService();
        awaitRejection("(team-label)");
        startOutage();

        node.run("kubectl delete namespace policies");

        node.get("validatingwebhookconfiguration policies-policies-davit-admission-webhooks");
        node.run(CREATE_POD_COMMAND);
    }

    private void installService() throws Exception {
        node.run(Guide.readPage("webhook-service.md").commandContaining("helm install") + " --wait");
    }

    private void startOutage() throws Exception {
        node.run(SCALE_COMMAND + 0);
        eventually(() ->
                assertThat(node.get("pods " + POD_SELECTOR_FLAGS).path("items")).isEmpty());
        awaitRejection("failed calling webhook");
    }

    private void awaitRejection(String message) {
        eventually(() -> assertThat(node.run("! " + CREATE_POD_COMMAND)).contains(message));
    }

    private void awaitConditionReason(String policy, String reason) {
        eventually(() -> assertThat(node.get("validatingpolicies.davit.io/" + policy)
                        .at("/status/conditions")
                        .toString())
                .contains('"' + reason + '"'));
    }
}
