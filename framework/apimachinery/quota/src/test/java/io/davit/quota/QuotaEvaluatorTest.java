package io.davit.quota;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.GroupResource;
import io.davit.model.json.Json;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class QuotaEvaluatorTest {

    @Test
    void sumsContainerRequests() {
        ObjectNode pod = parseObject("""
                {"spec": {"containers": [
                  {"name": "a", "resources": {"requests": {"cpu": "100m", "memory": "1Gi"}, "limits": {"cpu": "1"}}},
                  {"name": "b", "resources": {"requests": {"cpu": "200m", "example.com/gpu": "2"}}}]}}""");

        assertThat(evaluator("", "pods").usage(pod))
                .hasToString("count/pods=1,cpu=300m,limits.cpu=1,memory=1Gi,pods=1,"
                        + "requests.cpu=300m,requests.example.com/gpu=2,requests.memory=1Gi");
    }

    @Test
    void addsPodOverhead() {
        ObjectNode pod = parseObject("""
                {"spec": {"overhead": {"cpu": "50m", "memory": "10Mi"}, "containers": [
                  {"name": "a", "resources": {"requests": {"cpu": "100m"}, "limits": {"cpu": "1"}}}]}}""");

        assertThat(evaluator("", "pods").usage(pod).mask(Set.of("requests.cpu", "limits.cpu", "limits.memory")))
                .hasToString("limits.cpu=1050m,requests.cpu=150m");
    }

    @Test
    void chargesTerminatedPodOnlyToObjectCountQuota() {
        ObjectNode pod = parseObject("""
                {"status": {"phase": "Succeeded"}, "spec": {"containers": [
                  {"name": "a", "resources": {"requests": {"cpu": "100m"}}}]}}""");

        assertThat(evaluator("", "pods").usage(pod)).hasToString("count/pods=1");
    }

    @Test
    void reportsContainersThatOmitResourcesUnderQuota() {
        ObjectNode pod = parseObject("""
                {"spec": {"containers": [{"name": "b"}, {"name": "a", "resources": {"requests": {"cpu": "1"}}}]}}""");

        assertThat(evaluator("", "pods").describeMissingResources(Set.of("requests.cpu", "limits.memory", "pods"), pod))
                .isEqualTo("limits.memory for: a,b; requests.cpu for: b");
    }

    @Test
    void podLevelRequestsMakeContainerRequestsOptional() {
        ObjectNode pod = parseObject("""
                {"spec": {"resources": {"requests": {"cpu": "1"}}, "containers": [{"name": "b"}]}}""");

        assertThat(evaluator("", "pods").describeMissingResources(Set.of("requests.cpu"), pod))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "Terminating, '{\"spec\": {\"activeDeadlineSeconds\": 0}}', true",
        "Terminating, '{\"spec\": {}}', false",
        "NotTerminating, '{\"spec\": {}}', true",
        "BestEffort, '{\"status\": {\"qosClass\": \"BestEffort\"}}', true",
        "NotBestEffort, '{\"status\": {\"qosClass\": \"Burstable\"}}', true",
        "PriorityClass, '{\"spec\": {\"priorityClassName\": \"high\"}}', true",
        "PriorityClass, '{\"spec\": {}}', false",
        "CrossNamespacePodAffinity, '{\"spec\": {\"affinity\": {\"podAffinity\": {\"preferredDuringSchedulingIgnoredDuringExecution\": [{\"podAffinityTerm\": {\"namespaceSelector\": {}}}]}}}}', true",
        "CrossNamespacePodAffinity, '{\"spec\": {\"affinity\": {\"podAffinity\": {\"requiredDuringSchedulingIgnoredDuringExecution\": [{\"topologyKey\": \"x\"}]}}}}', false"
    })
    void matchesPodsByQuotaScope(String scope, String pod, boolean selected) {
        ObjectNode desired = Json.object().put("scopeName", scope).put("operator", "Exists");

        assertThat(evaluator("", "pods").matchesScope(desired, parseObject(pod)))
                .isEqualTo(selected);
    }

    @ParameterizedTest
    @CsvSource({
        "ClusterIP, true, 'count/services=1,services=1,services.loadbalancers=0,services.nodeports=0'",
        "NodePort, true, 'count/services=1,services=1,services.loadbalancers=0,services.nodeports=2'",
        "LoadBalancer, true, 'count/services=1,services=1,services.loadbalancers=1,services.nodeports=2'",
        "LoadBalancer, false, 'count/services=1,services=1,services.loadbalancers=1,services.nodeports=1'"
    })
    void countsNodePortsByServiceType(String type, boolean allocates, String usage) {
        ObjectNode service =
                parseObject("{\"spec\": {\"ports\": [{\"port\": 1}, {\"port\": 2, \"nodePort\": 30001}]}}");
        ((ObjectNode) service.get("spec")).put("type", type).put("allocateLoadBalancerNodePorts", allocates);

        assertThat(evaluator("", "services").usage(service)).hasToString(usage);
    }

    @Test
    void chargesPvcsToTheirStorageClassInWholeBytes() {
        ObjectNode resource = parseObject("""
                {"spec": {"storageClassName": "gold", "resources": {"requests": {"storage": "1500m"}}}}""");

        assertThat(evaluator("", "persistentvolumeclaims").usage(resource))
                .hasToString("count/persistentvolumeclaims=1,"
                        + "gold.storageclass.storage.k8s.io/persistentvolumeclaims=1,"
                        + "gold.storageclass.storage.k8s.io/requests.storage=2,"
                        + "persistentvolumeclaims=1,requests.storage=2");
    }

    @Test
    void chargesLargestFirstAvailableDeviceSubrequest() {
        ObjectNode resource = parseObject("""
                {"spec": {"devices": {"requests": [
                  {"firstAvailable": [
                    {"deviceClassName": "a", "allocationMode": "ExactCount", "count": 2},
                    {"deviceClassName": "a", "allocationMode": "ExactCount", "count": 3}]},
                  {"exactly": {"deviceClassName": "b", "allocationMode": "All"}}]}}}""");

        assertThat(evaluator("resource.k8s.io", "resourceclaims").usage(resource))
                .hasToString("a.deviceclass.resource.k8s.io/devices=3,b.deviceclass.resource.k8s.io/devices=32,"
                        + "count/resourceclaims.resource.k8s.io=1");
    }

    @Test
    void chargesObjectCountQuotaExceptForEvents() {
        assertThat(evaluator("example.com", "things").usage(Json.object())).hasToString("count/things.example.com=1");
        assertThat(evaluator("", "secrets").usage(Json.object())).hasToString("count/secrets=1,secrets=1");
        assertThat(evaluator("", "events").usage(Json.object()).isEmpty()).isTrue();
    }

    private static QuotaEvaluator evaluator(String group, String resource) {
        return QuotaEvaluator.forResource(new GroupResource(group, resource));
    }

    private static ObjectNode parseObject(String json) {
        return (ObjectNode) Json.parse(json);
    }
}
