package io.davit.admission.verdict;

import static io.davit.admission.verdict.TestPolicies.compile;
import static io.davit.admission.verdict.TestPolicies.denials;
import static io.davit.admission.verdict.TestPolicies.parse;
import static io.davit.admission.verdict.TestPolicies.review;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admission.builtin.CheckableKind;
import io.davit.admission.library.BuiltInPolicies;
import io.davit.admission.library.PolicyTestSuite;
import io.davit.admission.manifest.Manifest;
import io.davit.model.meta.Meta;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

class ExistingViolationsTest {

    /** The policy, a place and its YAML with a blank, and three ways to fill it: as stored, no worse, and worse. */
    private static final String EDITS = """
            cluster-admin-bindings | subjects | {kind: User, name: ann}% | , {kind: User, name: bob} | "" | , {kind: Group, name: bob}
            cluster-admin-bindings | subjects | {kind: ServiceAccount, name: ci, namespace: %} | a | a | b
            escalating-rights | rule | apiGroups: [''], resources: [users], verbs: [%] | impersonate | impersonate, get | impersonate, bind
            escalating-rights | rule | apiGroups: [''], resources: [users], verbs: [impersonate], % | resourceNames: [a, b] | resourceNames: [a] | ""
            escalating-rights | rule | apiGroups: [''], resources: [nodes/proxy], verbs: [%] | get, list | get | '*'
            external-addresses | service | externalIPs: [%] | 192.0.2.1, 192.0.2.2 | 192.0.2.2 | 192.0.2.3
            host-access | pod | % | hostNetwork: true, hostIPC: true | hostIPC: true | hostPID: true
            host-access | container | ports: [{hostPort: %}] | 80 | 80, name: http | 22
            image-digests | container | image: '%' | a:1 | a:2 | b:1
            image-registries | container | image: 'old.example:%' | 5000/a:1 | 5000/a:2@sha256:00 | 5000/b:1
            image-tags | container | image: '%' | a | a:latest | b
            ingress-certificates | ingress | {host: a}% | , {host: b} | "" | , {host: c}
            ingress-hosts | ingress | {host: a}% | , {host: b} | "" | , {host: c}
            memory-limits | pod | initContainers: [%] | {name: b} | "" | {name: c}
            passwords-in-manifests | container | env: [{name: %}] | TOKEN, value: a | TOKEN, value: b | PASSWORD, value: a
            pod-security-baseline | pod | hostNetwork: true, % | hostIPC: true | "" | hostPID: true
            pod-security-baseline | pod | volumes: [{name: v, hostPath: {path: %}}] | /var/log | /var/log, type: Directory | /
            pod-security-baseline | container | securityContext: {capabilities: {add: [NET_RAW, %]}} | NET_ADMIN | CHOWN | SYS_ADMIN
            pod-security-baseline | container | securityContext: {seLinuxOptions: {user: a, %}} | role: a | level: s0 | type: spc_t
            pod-security-baseline | container | livenessProbe: {httpGet: {host: %}} | a | a, path: /b | b
            pod-security-baseline | pod | securityContext: {sysctls: [{name: kernel.msgmax, value: '%'}]} | 1 | 1 | 2
            pod-security-restricted | container | securityContext: {capabilities: {%}} | drop: [KILL] | drop: [KILL, MKNOD] | drop: [MKNOD]
            pod-security-restricted | container | securityContext: {capabilities: {drop: [ALL], add: [%]}} | KILL, CHOWN | KILL | SETUID
            pod-security-restricted | pod | volumes: [{name: v, nfs: {server: a, path: %}}] | /a | /a | /
            priority-classes | pod | priorityClassName: system-%-critical | cluster | cluster | node
            readiness-probes | pod | containers: [{name: %, ports: [{containerPort: 80}]}] | a | a, image: b | b
            required-labels | labels | % | owner: a | owner: b | other: a
            resource-requests | container | resources: {requests: {%}} | cpu: '1' | cpu: '2' | ""
            several-replicas | deployment | replicas: % | 2 | 3 | 1
            wildcard-rights | rule | resources: ['*'], verbs: [get], apiGroups: [%] | apps, batch | apps | '*'
            wildcard-rights | rule | resources: ['*'], % | apiGroups: [a], verbs: ['*'] | apiGroups: [a], verbs: [get] | apiGroups: [b], verbs: [get]
            """;

    private static final Map<String, PolicySet> COMPILED = new ConcurrentHashMap<>();

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = EDITS)
    void admitsOnlyASubsetOfTheOffendingValues(
            String policy, String place, String yaml, String stored, String noWorse, String worse) {
        PolicySet policies = allowingExistingViolations(policy);
        ObjectNode foreign = build("ingress", "{host: a}, {host: b}, {host: c}");
        Meta.of(foreign).namespace("other");
        ObjectNode old = build(place, yaml.replace("%", stored));
        ObjectNode kept = restarted(build(place, yaml.replace("%", noWorse)));

        assertThat(denials(policies, review(kept, null), foreign))
                .isNotEmpty()
                .noneMatch(each -> each.contains("error"));
        assertThat(denials(policies, review(kept, old), foreign)).isEmpty();
        assertThat(denials(policies, review(restarted(build(place, yaml.replace("%", worse))), old), foreign))
                .isNotEmpty()
                .noneMatch(each -> each.contains("error"));
    }

    @Test
    void hasAnEditForEveryPolicy() {
        assertThat(EDITS).contains(BuiltInPolicies.names());
    }

    @Test
    void namesTheAddedValue() {
        assertThat(denials(
                        allowingExistingViolations("host-access"),
                        review(build("pod", "hostIPC: true, hostPID: true"), build("pod", "hostIPC: true"))))
                .singleElement()
                .asString()
                .endsWith("this adds to the existing violation: hostPID");
    }

    /** Each validation has a bad example, so this evaluates the offending values of all. */
    @ParameterizedTest
    @MethodSource("io.davit.admission.library.BuiltInPolicies#names")
    void keepsEveryBadExampleUpdatable(String policy) {
        PolicyTestSuite suite = BuiltInPolicies.loadWithExamples(policy);
        PolicySet strict = compile(suite.manifests());
        for (Manifest example : suite.badExamples()) {
            ObjectNode old = CheckableKind.of(example.kind()).orElseThrow().withDefaults(example.object());
            ObjectNode relabeled = old.deepCopy();
            Meta.of(relabeled).label("example.com/other", "a");
            if (example.kind().kind().equals("Pod")) {
                old.withArray("/spec/schedulingGates").addObject().put("name", "queue");
            }
            old.withArray("/metadata/finalizers").add("example.com/keep");

            assertThat(denials(strict, review(relabeled, old)))
                    .as(example.title())
                    .isEmpty();
            assertThat(denials(allowingExistingViolations(policy), review(restarted(relabeled), old)))
                    .as(example.title())
                    .isEmpty();
        }
    }

    private static PolicySet allowingExistingViolations(String policy) {
        return COMPILED.computeIfAbsent(policy, _ -> {
            List<Manifest> manifests = BuiltInPolicies.loadWithExamples(policy).manifests();
            Meta.of(manifests.getFirst().object())
                    .annotation(PolicyObjects.ALLOW_EXISTING_VIOLATIONS_ANNOTATION, "true");
            return compile(manifests);
        });
    }

    /** Makes a harmless change to the checked content. */
    private static ObjectNode restarted(ObjectNode object) {
        object.findValues("containers").forEach(each -> ((ObjectNode) each.get(0)).put("workingDir", "/new"));
        object.findValues("rules").forEach(each -> ((ArrayNode) each).add(each.get(0)));
        return object;
    }

    private static ObjectNode build(String place, String yaml) {
        String rbac = "apiVersion: rbac.authorization.k8s.io/v1, ";
        String deployment = "apiVersion: apps/v1, kind: Deployment, spec: {%s template: {spec: {%s}}}";
        String containers = "containers: [{name: a}], ";
        String fields = switch (place) {
            case "subjects" ->
                rbac + "kind: ClusterRoleBinding, roleRef: {name: cluster-admin}, subjects: [" + yaml + "]";
            case "rule" -> rbac + "kind: Role, rules: [{" + yaml + "}]";
            case "service" -> "apiVersion: v1, kind: Service, spec: {" + yaml + "}";
            case "ingress" -> "apiVersion: networking.k8s.io/v1, kind: Ingress, spec: {rules: [" + yaml + "]}";
            case "labels" -> "apiVersion: apps/v1, kind: Deployment, metadata: {labels: {" + yaml + "}}";
            case "deployment" -> deployment.formatted(yaml + ",", containers);
            case "pod" -> deployment.formatted("", yaml.startsWith("containers") ? yaml : containers + yaml);
            case "container" -> deployment.formatted("", "containers: [{name: a, " + yaml + "}]");
            default -> throw new IllegalArgumentException(place);
        };
        ObjectNode object = parse("{" + fields + "}").object();
        object.withObjectProperty("metadata").put("name", "web").put("namespace", "shop");
        return object;
    }
}
