package io.davit.builtin;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.builtin.kind.BuiltInKind;
import io.davit.kinds.Converter;
import io.davit.kinds.DeletionRules;
import io.davit.kinds.Strategy;
import io.davit.model.GroupVersionResource;
import io.davit.model.error.Cause;
import io.davit.model.error.FieldErrors;
import io.davit.model.json.Json;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** One example for each type of rule of the kinds without a pod spec. */
class KindRulesTest {

    private static final BuiltInKinds KINDS = BuiltInKinds.load();

    @Test
    void namespaceKeepsTheKubernetesFinalizerUntilFinalized() {
        Strategy namespaces = strategy("", "v1", "namespaces");
        ObjectNode created = prepareForCreate(namespaces, "{'metadata':{'name':'a'}}");
        assertThat(created)
                .isEqualTo(
                        parseObject(
                                "{'metadata':{'name':'a','labels':{'kubernetes.io/metadata.name':'a'}},'status':{'phase':'Active'},'spec':{'finalizers':['kubernetes']}}"));
        assertThat(DeletionRules.of(namespaces).shouldDeleteDuringUpdate(created))
                .isFalse();

        Strategy finalize = Objects.requireNonNull(namespaces.subresource("finalize"));
        ObjectNode emptied = parseObject("{'metadata':{'name':'a'},'spec':{'finalizers':[]}}");
        finalize.prepareForUpdate(emptied, created);
        assertThat(DeletionRules.of(namespaces).shouldDeleteDuringUpdate(emptied))
                .isTrue();
        assertThat(emptied.get("status")).isEqualTo(created.get("status"));
    }

    @Test
    void rejectsTerminatingNamespacePhaseWithoutDeletionTimestamp() {
        Strategy status =
                Objects.requireNonNull(strategy("", "v1", "namespaces").subresource("status"));
        ObjectNode terminating = parseObject("{'metadata':{'name':'a'},'status':{'phase':'Terminating'}}");
        assertThat(updateErrors(status, terminating, parseObject("{'metadata':{'name':'a'}}")))
                .containsExactly(
                        "status.Phase: Invalid value: \"Terminating\": may only be 'Active' if `deletionTimestamp` is empty");
    }

    @Test
    void hpaRoundTripsThroughAutoscalingV1() {
        ObjectNode stored = parseObject("""
                {'apiVersion':'autoscaling/v2','kind':'HorizontalPodAutoscaler','metadata':{'name':'a','annotations':{'mine':'kept'}},
                 'spec':{'maxReplicas':3,'metrics':[
                   {'type':'Pods','pods':{'metric':{'name':'rps'},'target':{'type':'AverageValue','averageValue':'100m'}}},
                   {'type':'Resource','resource':{'name':'cpu','target':{'type':'Utilization','averageUtilization':42}}}],
                  'behavior':{'scaleDown':{'stabilizationWindowSeconds':60,'selectPolicy':'Max','policies':[
                   {'type':'Percent','value':100,'periodSeconds':15}]}}},
                 'status':{'desiredReplicas':1,'currentMetrics':[
                   {'type':'Resource','resource':{'name':'cpu','current':{'averageUtilization':90,'averageValue':'450m'}}}]}}
                """);
        Converter converter =
                builtInKind("autoscaling", "v1", "horizontalpodautoscalers").converter();
        ObjectNode served = converter.toServedVersion(stored.deepCopy());
        assertThat(served.path("spec").path("targetCPUUtilizationPercentage").intValue())
                .isEqualTo(42);
        assertThat(served.path("status").path("currentCPUUtilizationPercentage").intValue())
                .isEqualTo(90);
        assertThat(converter.toStorageVersion(served)).isEqualTo(stored);
    }

    @Test
    void convertsEventFieldNamesBetweenApiGroups() {
        ObjectNode stored = parseObject(
                "{'apiVersion':'v1','kind':'Event','involvedObject':{'name':'a'},'message':'m','count':2,'reportingComponent':''}");
        Converter converter = builtInKind("events.k8s.io", "v1", "events").converter();
        assertThat(converter.toServedVersion(stored.deepCopy()))
                .isEqualTo(
                        parseObject(
                                "{'apiVersion':'events.k8s.io/v1','kind':'Event','regarding':{'name':'a'},'note':'m','deprecatedCount':2}"));
    }

    @Test
    void validatesPersistentVolumeSourcesLikePodVolumes() {
        assertThat(volumeSourceErrors("'gcePersistentDisk':{'pdName':'a','partition':256}"))
                .containsExactly(
                        "spec.persistentDisk.partition: Invalid value: 256: must be between 1 and 255, inclusive");
        assertThat(volumeSourceErrors("'flexVolume':{'driver':'a','options':{'x.k8s.io/a':'b'}}"))
                .containsExactly(
                        "spec.flexVolume.options[x.k8s.io/a]: Invalid value: \"x.k8s.io/a\": kubernetes.io and k8s.io namespaces are reserved");
        assertThat(volumeSourceErrors("'azureDisk':{'diskName':'a','diskURI':'b'}"))
                .isEmpty();
        assertThat(volumeSourceErrors("'cinder':{'volumeID':'a','secretRef':{'name':'b'}}"))
                .containsExactly("spec.cinder.secretRef.namespace: Required value");
    }

    private static List<String> volumeSourceErrors(String source) {
        return createErrors(
                strategy("", "v1", "persistentvolumes"),
                parseObject(
                        "{'metadata':{'name':'a'},'spec':{'accessModes':['ReadWriteOnce'],'capacity':{'storage':'1Gi'},"
                                + source + "}}"));
    }

    @Test
    void validatesEventsStrictlyOnlyInEventsApiGroup() {
        ObjectNode loose = parseObject("{'metadata':{'name':'a','namespace':'n'},'involvedObject':{'namespace':'n'}}");
        assertThat(createErrors(strategy("", "v1", "events"), loose)).isEmpty();
        assertThat(createErrors(strategy("events.k8s.io", "v1", "events"), loose))
                .containsExactly("eventTime: Required value", "type: Invalid value: \"\": has invalid value: ");
    }

    @Test
    void derivesLimitRangeDefaultsFromMinAndMax() {
        Strategy ranges = strategy("", "v1", "limitranges");
        ObjectNode range =
                parseObject("{'spec':{'limits':[{'type':'Container','max':{'cpu':'1'},'min':{'memory':'1Mi'}}]}}");
        ranges.setDefaults(range);
        assertThat(range.path("spec").path("limits").path(0).path("default")).isEqualTo(parseObject("{'cpu':'1'}"));
        assertThat(range.path("spec").path("limits").path(0).path("defaultRequest"))
                .isEqualTo(parseObject("{'cpu':'1','memory':'1Mi'}"));
    }

    @Test
    void rejectsQuotaScopeWithUnsupportedResource() {
        assertThat(createErrors(
                        strategy("", "v1", "resourcequotas"),
                        parseObject("{'spec':{'hard':{'pods':'1','services':'1'},'scopes':['BestEffort']}}")))
                .containsExactly("spec.scopes: Invalid value: [\"BestEffort\"]: unsupported scope applied to resource");
    }

    @Test
    void nodeTaintsAreUniqueByKeyAndEffect() {
        assertThat(
                        createErrors(
                                strategy("", "v1", "nodes"),
                                parseObject(
                                        "{'spec':{'taints':[{'key':'a','effect':'NoSchedule'},{'key':'a','effect':'NoSchedule','value':'x'}]}}")))
                .containsExactly(
                        "metadata.taints[1]: Duplicate value: {\"Key\":\"a\",\"Value\":\"x\",\"Effect\":\"NoSchedule\",\"TimeAdded\":null}:"
                                + " taints must be unique by key and effect pair");
    }

    @Test
    void rejectsStorageClassProvisionerUpdate() {
        Strategy classes = strategy("storage.k8s.io", "v1", "storageclasses");
        assertThat(updateErrors(
                        classes,
                        parseObject("{'provisioner':'b','volumeBindingMode':'Immediate'}"),
                        parseObject("{'provisioner':'a','volumeBindingMode':'Immediate'}")))
                .containsExactly("provisioner: Invalid value: \"b\": field is immutable");
    }

    @Test
    void pdbRejectsBothMinAvailableAndMaxUnavailable() {
        assertThat(createErrors(
                        strategy("policy", "v1", "poddisruptionbudgets"),
                        parseObject("{'spec':{'minAvailable':1,'maxUnavailable':'200%'}}")))
                .containsExactly(
                        "spec: Invalid value: {\"MinAvailable\":1,\"Selector\":null,\"MaxUnavailable\":\"200%\",\"UnhealthyPodEvictionPolicy\":null}:"
                                + " minAvailable and maxUnavailable cannot be both set",
                        "spec.maxUnavailable: Invalid value: \"200%\": must not be greater than 100%");
    }

    @Test
    void highestPrioritiesAreReservedForSystemClasses() {
        assertThat(createErrors(
                        strategy("scheduling.k8s.io", "v1", "priorityclasses"),
                        parseObject("{'metadata':{'name':'mine'},'value':1000000001}")))
                .containsExactly("value: Forbidden: maximum allowed value of a user defined priority is 1000000000");
    }

    @Test
    void webhookUrlMustUseHttps() {
        Strategy hooks = strategy("admissionregistration.k8s.io", "v1", "validatingwebhookconfigurations");
        ObjectNode configuration = parseObject(
                "{'webhooks':[{'name':'a.example.com','sideEffects':'None','admissionReviewVersions':['v1'],'clientConfig':{'url':'http://x/y?z'}}]}");
        hooks.setDefaults(configuration);
        assertThat(createErrors(hooks, configuration))
                .containsExactly(
                        "webhooks[0].clientConfig.url: Invalid value: \"http\": 'https' is the only allowed URL scheme; desired format:"
                                + " https://host[/path]",
                        "webhooks[0].clientConfig.url: Invalid value: \"z\": query parameters are not permitted in the URL");
    }

    @Test
    void policyBindingRejectsDuplicateAndConflictingActions() {
        assertThat(createErrors(
                        strategy("admissionregistration.k8s.io", "v1", "validatingadmissionpolicybindings"),
                        parseObject("{'spec':{'policyName':'p','validationActions':['Warn','Warn','Deny']}}")))
                .containsExactly(
                        "spec.validationActions[1]: Duplicate value: \"Warn\"",
                        "spec.validationActions: Invalid value: [\"Warn\",\"Warn\",\"Deny\"]: must not contain both Deny and Warn"
                                + " (repeating the same validation failure information in the API response and headers serves no purpose)");
    }

    @Test
    void rejectsHandSizeTooLargeForQueueCount() {
        Strategy levels = strategy("flowcontrol.apiserver.k8s.io", "v1", "prioritylevelconfigurations");
        assertThat(
                        createErrors(
                                levels,
                                parseObject(
                                        "{'metadata':{'name':'a'},'spec':{'type':'Limited','limited':{'limitResponse':{'type':'Queue','queuing':{'queues':1000000,'handSize':10,'queueLengthLimit':1}}}}}")))
                .containsExactly(
                        "spec.limited.limitResponse.queuing.handSize: Invalid value: 10: required entropy bits of deckSize 1000000 and"
                                + " handSize 10 should not be greater than 60");
    }

    @Test
    void rejectsRemovalOfCsrApprovedCondition() {
        Strategy requests = strategy("certificates.k8s.io", "v1", "certificatesigningrequests");
        Strategy approval = Objects.requireNonNull(requests.subresource("approval"));
        ObjectNode approved = parseObject("{'status':{'conditions':[{'type':'Approved','status':'True'}]}}");
        approval.prepareForUpdate(approved, parseObject("{}"));
        assertThat(approved.path("status").path("conditions").path(0).has("lastTransitionTime"))
                .isTrue();
        assertThat(updateErrors(approval, parseObject("{'status':{'conditions':[]}}"), approved))
                .containsExactly(
                        "status.conditions: Forbidden: updates may not remove a condition of type \"Approved\"");
    }

    @Test
    void resourceClaimDefaultsToOneDevice() {
        Strategy claims = strategy("resource.k8s.io", "v1", "resourceclaims");
        ObjectNode claim =
                parseObject("{'spec':{'devices':{'requests':[{'name':'r','exactly':{'deviceClassName':'gpu'}}]}}}");
        claims.setDefaults(claim);
        assertThat(claim.path("spec")
                        .path("devices")
                        .path("requests")
                        .path(0)
                        .path("exactly")
                        .path("count")
                        .intValue())
                .isEqualTo(1);
        assertThat(createErrors(claims, claim)).isEmpty();
    }

    private static BuiltInKind builtInKind(String group, String version, String plural) {
        return Objects.requireNonNull(KINDS.findKind(new GroupVersionResource(group, version, plural)));
    }

    private static Strategy strategy(String group, String version, String plural) {
        return builtInKind(group, version, plural).strategy();
    }

    private static ObjectNode prepareForCreate(Strategy strategy, String json) {
        ObjectNode object = parseObject(json);
        strategy.setDefaults(object);
        strategy.prepareForCreate(object);
        return object;
    }

    private static List<String> createErrors(Strategy strategy, ObjectNode object) {
        FieldErrors errors = new FieldErrors();
        strategy.validate(object, errors);
        return formatErrors(errors);
    }

    private static List<String> updateErrors(Strategy strategy, ObjectNode object, ObjectNode old) {
        FieldErrors errors = new FieldErrors();
        strategy.validateUpdate(object, old, errors);
        return formatErrors(errors);
    }

    private static List<String> formatErrors(FieldErrors errors) {
        return errors.causes().stream().map(KindRulesTest::formatCause).toList();
    }

    private static String formatCause(Cause cause) {
        return cause.field() + ": " + cause.message();
    }

    /** Parses JSON, which may use single quotes if it has no double quotes. */
    private static ObjectNode parseObject(String json) {
        String quoted = json.contains("'") ? json.replace('\'', '"') : json;
        return Json.parseObject(quoted.getBytes(java.nio.charset.StandardCharsets.UTF_8));
    }
}
