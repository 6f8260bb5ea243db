package io.davit.registry.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.registry.TestRegistry;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.Catalog;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class TypeCheckingControllerTest {

    private static final String DEPLOYMENTS_RULE = resourceRuleJson("apps", "v1", "deployments");

    private final TestRegistry localRegistry = new TestRegistry();
    private Instant now = TestRegistry.NOW;
    private final TypeCheckingController controller = new TypeCheckingController(
            localRegistry.registry().catalog(), localRegistry.registry().writer(), () -> now);

    @AfterEach
    void close() {
        controller.close();
        localRegistry.close();
    }

    @Test
    void reportsTypeErrorsOfAnExpression() {
        createPolicy(
                DEPLOYMENTS_RULE, "{'expression':'object.spec.replicas > 1'},{'expression':'object.replicas > 1'}");
        JsonNode warnings = checkAndGetWarnings();
        assertThat(warnings).hasSize(1);
        assertThat(warnings.path(0).path("fieldRef").asString()).isEqualTo("spec.validations[1].expression");
        assertThat(warningAt(0)).isEqualTo("""
                        apps/v1, Kind=Deployment: ERROR: <input>:1:7: undefined field 'replicas'
                         | object.replicas > 1
                         | ......^
                        """);
    }

    @Test
    void reportsTypeErrorsForEachMatchedKind() {
        createPolicy(
                resourceRuleJson("", "v1", "pods", "configmaps"),
                "{'expression':'object.spec.nodeName != oldObject.spec.nodeName',"
                        + "'messageExpression':'string(object.data.a) + object.spec.nodeName'}");
        assertThat(checkAndGetWarnings())
                .extracting(each -> each.path("fieldRef").asString())
                .containsExactly("spec.validations[0].expression", "spec.validations[0].messageExpression");
        assertThat(warningAt(0)).startsWith("/v1, Kind=ConfigMap: ERROR: <input>:1:7: undefined field 'spec'");
        assertThat(warningAt(1))
                .contains(
                        "/v1, Kind=ConfigMap: ERROR: <input>:1:31: undefined field 'spec'",
                        "\n\n/v1, Kind=Pod: ERROR: <input>:1:14: undefined field 'data'");
    }

    @Test
    void matchesAnyGroupForEmptyApiGroup() {
        createPolicy(resourceRuleJson("", "v1", "events"), "{'expression':'object.nothing == 1'}");
        assertThat(checkAndGetWarnings()).hasSize(1);
        assertThat(warningAt(0)).contains("/v1, Kind=Event: ERROR", "events.k8s.io/v1, Kind=Event: ERROR");
    }

    @Test
    void skipsWildcardsAndSubresources() {
        createPolicy(
                resourceRuleJson("*", "v1", "pods") + "," + resourceRuleJson("apps", "*", "deployments") + ","
                        + resourceRuleJson("apps", "v1", "replicasets/*", "deployments/status", "unheard"),
                "{'expression':'object.nothing == 1'}");
        assertThat(checkAndGetWarnings()).isEmpty();
        assertThat(policyStatus().path("typeChecking").isObject()).isTrue();
        assertThat(policyStatus().path("observedGeneration").asInt()).isEqualTo(1);
    }

    @Test
    void infersVariableTypesAndUsesDynOnErrors() {
        createPolicy(DEPLOYMENTS_RULE, """
                {'expression':'variables.count.size() > 1'},{'expression':'variables.wrong.size() > 1'},
                {'expression':'variables.object.anything == 1'}""", """
                ,'variables':[{'name':'count','expression':'object.spec.replicas'},
                 {'name':'wrong','expression':'object.replicas'},{'name':'object','expression':'object.spec'}]""");
        assertThat(checkAndGetWarnings()).hasSize(1);
        assertThat(warningAt(0)).contains("<input>:1:21: found no matching overload for 'size' applied to 'int.()'");
    }

    @Test
    void quantityFieldsAreInaccessible() {
        createPolicy(
                resourceRuleJson("", "v1", "pods"),
                "{'expression':'object.spec.containers[0].resources.limits.size() > 0'}");
        assertThat(warningAt(0)).contains("undefined field 'limits'");
    }

    @Test
    void typeChecksParamsAgainstParamKind() {
        createPolicy(
                DEPLOYMENTS_RULE,
                "{'expression':'object.spec.replicas > params.data.most'}",
                ",'paramKind':{'apiVersion':'v1','kind':'ConfigMap'}");
        assertThat(warningAt(0))
                .contains("<input>:1:22: found no matching overload for '_>_' applied to '(int, string)'");
    }

    @Test
    void parametersOfAnUnknownKindAreDynamic() {
        createPolicy(
                DEPLOYMENTS_RULE,
                "{'expression':'object.spec.replicas > params.data.most'}",
                ",'paramKind':{'apiVersion':'example.com/v1','kind':'Limit'}");
        assertThat(checkAndGetWarnings()).isEmpty();
    }

    @Test
    void debouncesPolicyChanges() {
        createPolicy(DEPLOYMENTS_RULE, "{'expression':'true'}");
        assertThat(controller.checkAll()).isTrue();
        advancePastDebounce();
        localRegistry.patch(policyTarget(), "{'spec':{'failurePolicy':'Ignore'}}");
        assertThat(controller.checkAll()).isTrue();
        assertThat(policyStatus().has("observedGeneration")).isFalse();
        advancePastDebounce();
        assertThat(controller.checkAll()).isFalse();
        assertThat(policyStatus().path("observedGeneration").asInt()).isEqualTo(2);
    }

    @Test
    void rechecksOnlyWhenTheSpecChanges() {
        createPolicy(DEPLOYMENTS_RULE, "{'expression':'object.replicas > 1'}");
        assertThat(checkAndGetWarnings()).hasSize(1);
        localRegistry.patch(policyTarget(), "{'metadata':{'labels':{'a':'b'}}}");
        assertThat(controller.checkAll()).isFalse();
        localRegistry.patch(policyTarget(), "{'spec':{'validations':[{'expression':'object.spec.replicas > 1'}]}}");
        assertThat(controller.checkAll()).isTrue();
        advancePastDebounce();
        assertThat(controller.checkAll()).isFalse();
        assertThat(policyStatus()).isEqualTo(TestRegistry.parse("{'observedGeneration':2}"));
    }

    @Test
    void appliesTheStatusWithItsOwnFieldManager() {
        createPolicy(DEPLOYMENTS_RULE, "{'expression':'true'}");
        checkAndGetWarnings();
        JsonNode manager = Objects.requireNonNull(localRegistry.get(policyTarget()))
                .path("metadata")
                .path("managedFields")
                .path(0);
        assertThat(manager.path("manager").asString()).isEqualTo("validatingadmissionpolicy-status");
        assertThat(manager.path("operation").asString()).isEqualTo("Apply");
        assertThat(manager.path("subresource").asString()).isEqualTo("status");
    }

    @Test
    void discardsResultWhenPolicyIsUpdatedConcurrently() {
        createPolicy(DEPLOYMENTS_RULE, "{'expression':'object.replicas > 1'}");
        controller.checkAll();
        advancePastDebounce();
        localRegistry
                .store()
                .beforeNextWrite(
                        () -> localRegistry.patch(policyTarget(), "{'spec':{'validations':[{'expression':'true'}]}}"));
        controller.checkAll();
        assertThat(policyStatus().has("observedGeneration")).isFalse();
        assertThat(checkAndGetWarnings()).isEmpty();
        assertThat(policyStatus().path("observedGeneration").asInt()).isEqualTo(2);
    }

    @Test
    void typeChecksCustomResourcesAgainstCrdSchema() throws InterruptedException {
        CountDownLatch served = new CountDownLatch(1);
        Catalog catalog = localRegistry.registry().catalog();
        catalog.addListener(() -> {
            if (catalog.findAnyVersion("example.com", "boats") != null) {
                served.countDown();
            }
        });
        localRegistry.create(localRegistry.target("apiextensions.k8s.io/v1/customresourcedefinitions", "", ""), """
                {'apiVersion':'apiextensions.k8s.io/v1','kind':'CustomResourceDefinition',
                 'metadata':{'name':'boats.example.com'},
                 'spec':{'group':'example.com','scope':'Namespaced','names':{'plural':'boats','kind':'Boat'},
                  'versions':[{'name':'v1','served':true,'storage':true,'schema':{'openAPIV3Schema':{'type':'object',
                   'properties':{'spec':{'type':'object','properties':{'length':{'type':'integer'}}}}}}}]}}""");
        assertThat(served.await(30, TimeUnit.SECONDS)).isTrue();
        createPolicy(resourceRuleJson("example.com", "v1", "boats"), """
                {'expression':'object.spec.length > 1 && object.metadata.generation > 1'},
                {'expression':'object.spec.width > 1'},{'expression':'object.metadata.name > 1'}""");
        assertThat(checkAndGetWarnings()).hasSize(2);
        assertThat(warningAt(0)).startsWith("example.com/v1, Kind=Boat: ERROR: <input>:1:12: undefined field 'width'");
        assertThat(warningAt(1)).contains("applied to '(string, int)'");
    }

    private JsonNode checkAndGetWarnings() {
        controller.checkAll();
        advancePastDebounce();
        assertThat(controller.checkAll()).isFalse();
        return policyStatus().path("typeChecking").path("expressionWarnings");
    }

    private String warningAt(int index) {
        JsonNode existing = policyStatus().path("typeChecking").path("expressionWarnings");
        return (existing.isMissingNode() ? checkAndGetWarnings() : existing)
                .path(index)
                .path("warning")
                .asString("");
    }

    private void advancePastDebounce() {
        now = now.plus(TypeCheckingController.DEBOUNCE_DELAY);
    }

    private ObjectNode policyStatus() {
        return (ObjectNode)
                Objects.requireNonNull(localRegistry.get(policyTarget())).path("status");
    }

    private ResourceTarget policyTarget() {
        return localRegistry.target("admissionregistration.k8s.io/v1/validatingadmissionpolicies", "", "p");
    }

    private void createPolicy(String rules, String validations) {
        createPolicy(rules, validations, "");
    }

    private void createPolicy(String rules, String validations, String more) {
        localRegistry.create(policyTarget().withName(""), """
                {'apiVersion':'admissionregistration.k8s.io/v1','kind':'ValidatingAdmissionPolicy','metadata':{'name':'p'},
                 'spec':{'matchConstraints':{'resourceRules':[%s]},'validations':[%s]%s}}""".formatted(rules, validations, more));
    }

    private static String resourceRuleJson(String group, String version, String... resources) {
        return "{'apiGroups':['%s'],'apiVersions':['%s'],'operations':['CREATE'],'resources':['%s']}"
                .formatted(group, version, String.join("','", resources));
    }
}
