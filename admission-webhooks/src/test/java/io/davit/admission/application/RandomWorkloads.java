package io.davit.admission.application;

import io.davit.model.json.Json;
import io.davit.patch.MergePatch;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Pods and what describes pods: one that passes every built-in policy, with up to three random changes. */
final class RandomWorkloads {

    private static final ObjectNode COMPLIANT_POD_SPEC =
            (ObjectNode) AdmissionTestCluster.parseObject("""
            apiVersion: v1
            kind: Pod
            spec:
              priorityClassName: production
              securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
              topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: {}}]
              containers:
              - name: main
                image: registry.example.com/web:1@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
                resources: {requests: {cpu: 1, memory: 1Gi}, limits: {memory: 1Gi}}
                securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
            """).get("spec");

    private static final List<String> POD_PATCHES = List.of(
            "{'hostNetwork':true}",
            "{'hostPID':true}",
            "{'hostUsers':false}",
            "{'priorityClassName':null}",
            "{'topologySpreadConstraints':null}",
            "{'volumes':[{'name':'v','hostPath':{'path':'/'}}]}",
            "{'volumes':[{'name':'v','nfs':{'server':'s','path':'/'}}]}",
            "{'volumes':[{'name':'v','emptyDir':{}}]}",
            "{'securityContext':{'runAsNonRoot':false}}",
            "{'securityContext':{'runAsNonRoot':null}}",
            "{'securityContext':{'runAsUser':0}}",
            "{'securityContext':{'seccompProfile':null}}",
            "{'securityContext':{'seccompProfile':{'type':'Unconfined'}}}",
            "{'securityContext':{'seLinuxOptions':{'type':'container_engine_t'}}}",
            "{'securityContext':{'sysctls':[{'name':'net.ipv4.tcp_rmem','value':'1'}]}}",
            "{'securityContext':{'sysctls':[{'name':'net.ipv4.tcp_fin_timeout','value':'1'}]}}",
            "{'securityContext':{'sysctls':[{'name':'net.ipv4.ip_local_reserved_ports','value':'1'}]}}",
            "{'securityContext':{'sysctls':[{'name':'kernel.msgmax','value':'1'}]}}",
            "{'initContainers':[{'name':'init','image':'busybox'}]}");

    private static final List<String> CONTAINER_PATCHES = List.of(
            "{'image':'nginx:latest'}",
            "{'image':'registry.example.com:5000/web'}",
            "{'resources':{'limits':null}}",
            "{'resources':{'requests':null}}",
            "{'resources':null}",
            "{'ports':[{'containerPort':80}]}",
            "{'ports':[{'containerPort':80,'hostPort':80}]}",
            "{'readinessProbe':{'tcpSocket':{'port':80}}}",
            "{'livenessProbe':{'httpGet':{'port':80,'host':'example.com'}}}",
            "{'env':[{'name':'DB_PASSWORD','value':'x'}]}",
            "{'securityContext':null}",
            "{'securityContext':{'privileged':true,'allowPrivilegeEscalation':null}}",
            "{'securityContext':{'runAsNonRoot':true}}",
            "{'securityContext':{'runAsUser':0}}",
            "{'securityContext':{'procMount':'Unmasked'}}",
            "{'securityContext':{'appArmorProfile':{'type':'Unconfined'}}}",
            "{'securityContext':{'seLinuxOptions':{'user':'root'}}}",
            "{'securityContext':{'capabilities':{'add':['NET_BIND_SERVICE']}}}",
            "{'securityContext':{'capabilities':{'add':['CHOWN']}}}",
            "{'securityContext':{'capabilities':{'add':['NET_ADMIN']}}}");

    private final Random random;
    private int nameCounter;

    RandomWorkloads(long seed) {
        this.random = new Random(seed);
    }

    ObjectNode randomPod(String namespace) {
        ObjectNode pod = newObject("v1", "Pod", namespace);
        pod.set("spec", randomPodSpec());
        return pod;
    }

    ObjectNode randomWorkload(String namespace) {
        ObjectNode template = Json.object();
        template.putObject("metadata").putObject("labels").put("app", "web");
        ObjectNode pod = randomPodSpec();
        template.set("spec", pod);
        return switch (random.nextInt(4)) {
            case 0 -> randomPod(namespace);
            case 1 -> {
                ObjectNode job = newObject("batch/v1", "CronJob", namespace);
                pod.put("restartPolicy", "Never");
                job.putObject("spec")
                        .put("schedule", "@daily")
                        .withObject("/jobTemplate/spec")
                        .set("template", template);
                yield job;
            }
            default -> {
                ObjectNode workload =
                        newObject("apps/v1", random.nextBoolean() ? "Deployment" : "StatefulSet", namespace);
                ObjectNode spec = workload.putObject("spec").put("replicas", 1 + random.nextInt(5));
                spec.withObject("/selector/matchLabels").put("app", "web");
                spec.set("template", template);
                yield workload;
            }
        };
    }

    private ObjectNode newObject(String apiVersion, String kind, String namespace) {
        ObjectNode object = Json.object().put("apiVersion", apiVersion).put("kind", kind);
        ObjectNode metadata =
                object.putObject("metadata").put("namespace", namespace).put("name", "random-" + nameCounter++);
        if (random.nextInt(5) > 0) {
            metadata.putObject("labels").put("owner", "shop");
        }
        return object;
    }

    private ObjectNode randomPodSpec() {
        ObjectNode spec = COMPLIANT_POD_SPEC.deepCopy();
        for (int changes = random.nextInt(4); changes > 0; changes--) {
            if (random.nextBoolean()) {
                spec = applyRandomPatch(spec, POD_PATCHES);
            } else {
                ArrayNode containers = spec.withArrayProperty("containers");
                containers.set(0, applyRandomPatch((ObjectNode) containers.get(0), CONTAINER_PATCHES));
            }
        }
        if (spec.at("/containers/0/securityContext").has("procMount")) {
            spec.put("hostUsers", false);
        }
        return spec;
    }

    private ObjectNode applyRandomPatch(ObjectNode object, List<String> patches) {
        String patch = patches.get(random.nextInt(patches.size())).replace('\'', '"');
        return MergePatch.apply(object, patch.getBytes(StandardCharsets.UTF_8)).deepCopy();
    }
}
