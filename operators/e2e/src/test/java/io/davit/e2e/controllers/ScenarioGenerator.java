package io.davit.e2e.controllers;

import io.davit.e2e.controllers.Step.PodEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import tools.jackson.databind.node.ObjectNode;

/**
 * Generates the life of one workload, and often of a Service for its pods, from a seed.
 *
 * <p>It avoids changes after which Kubernetes may choose between distinguishable pods at random, such as lowering only the parallelism of an Indexed Job.
 */
final class ScenarioGenerator {

    /** Of the workload and of the Service. */
    static final String WORKLOAD_NAME = "web";

    private static final List<Kind> WORKLOAD_KINDS =
            List.of(Kind.Deployment, Kind.StatefulSet, Kind.DaemonSet, Kind.Job);
    private static final int CHANGE_COUNT = 8;
    private static final int MAX_SYNC_ROUNDS = 12;

    private final SplittableRandom random;
    private final Kind kind;
    private final boolean hasService;
    private final boolean indexed;
    private final boolean hasVolumeClaimTemplates;
    private final List<ObjectNode> templates = new ArrayList<>();
    private final List<Step> steps = new ArrayList<>();
    private boolean paused;
    private int historyLimit;

    private ScenarioGenerator(long seed) {
        random = new SplittableRandom(seed);
        kind = WORKLOAD_KINDS.get(Math.floorMod(seed, WORKLOAD_KINDS.size()));
        hasService = oneIn(3);
        indexed = oneIn(2);
        hasVolumeClaimTemplates = oneIn(3);
    }

    static List<Step> generateSteps(long seed) {
        return new ScenarioGenerator(seed).generate();
    }

    /** Two pools of interchangeable nodes. The second is tainted. */
    static List<ObjectNode> nodes() {
        return List.of("a1", "a2", "a3", "b1", "b2").stream()
                .map(name -> Json.parseFormatted(
                        "{'metadata': {'name': 'node-%s', 'labels': {'pool': '%s'}}, 'spec': {'taints': [%s]}}",
                        name, name.charAt(0), name.startsWith("b") ? "{'key': 'b', 'effect': 'NoSchedule'}" : ""))
                .toList();
    }

    private List<Step> generate() {
        if (hasService) {
            createService();
        }
        createWorkload(newTemplate());
        steps.add(new Step.KubeletSync(oneIn(4) ? 1 : MAX_SYNC_ROUNDS));
        for (int i = 0; i < CHANGE_COUNT; i++) {
            addRandomChange();
        }
        steps.add(new Step.KubeletSync(MAX_SYNC_ROUNDS));
        return List.copyOf(steps);
    }

    private void addRandomChange() {
        switch (random.nextInt(hasService ? 15 : 13)) {
            case 0, 1 -> addScaleStep();
            case 2, 3, 4 -> {
                if (kind == Kind.Job) {
                    addPodEventStep(pick(PodEvent.SUCCEEDS, PodEvent.SUCCEEDS, PodEvent.FAILS, PodEvent.FAILS_WITH_42));
                } else {
                    addPatchStep(Json.parseFormatted("{'template': %s}", nextTemplate()));
                }
            }
            case 5 -> addPatchStep(kind == Kind.Job ? togglePause() : randomStrategy());
            // Kubernetes deletes the ReplicaSet that it has just scaled up if a paused Deployment keeps no history.
            case 6 ->
                addPatchStep(
                        kind == Kind.Job || (kind == Kind.Deployment && historyLimit > 0)
                                ? togglePause()
                                : randomStrategy());
            case 7, 8 -> addPodEventStep(pick(PodEvent.values()));
            case 9, 10, 11 -> steps.add(new Step.KubeletSync(pick(1, 1, 2, MAX_SYNC_ROUNDS)));
            case 12 -> recreateWorkload();
            default -> changeService();
        }
    }

    private void createWorkload(ObjectNode template) {
        paused = kind == Kind.Job && oneIn(6);
        ObjectNode spec = kind == Kind.Job ? jobSpec() : randomStrategy();
        if (kind != Kind.Job) {
            spec.setAll(Json.parseFormatted(
                    "{'selector': {'matchLabels': {'app': 'web'}}, 'minReadySeconds': %d}", pick(0, 0, 3600)));
            historyLimit = kind == Kind.DaemonSet ? 10 : pick(0, 1, 10);
            spec.put("revisionHistoryLimit", historyLimit);
        }
        if (kind == Kind.Deployment) {
            spec.put("replicas", random.nextInt(1, 5)).put("progressDeadlineSeconds", 7200);
        } else if (kind == Kind.StatefulSet) {
            spec.setAll(statefulSetSpec());
        }
        spec.set("template", template);
        ObjectNode workload = Json.parseFormatted("{'metadata': {'name': '%s'}, 'spec': %s}", WORKLOAD_NAME, spec);
        if (kind == Kind.DaemonSet) {
            // Kubernetes takes an adopted pod for up to date if its template generation happens to be the same.
            workload.withObject("/metadata/annotations")
                    .put("deprecated.daemonset.template.generation", Integer.toString(100 * steps.size() + 1));
        }
        steps.add(new Step.Request("POST", kind, workload));
    }

    private ObjectNode statefulSetSpec() {
        ObjectNode spec = Json.parseFormatted(
                "{'serviceName': '%s', 'replicas': %d, 'podManagementPolicy': '%s'}",
                WORKLOAD_NAME, random.nextInt(1, 4), pick("OrderedReady", "Parallel"));
        if (hasVolumeClaimTemplates) {
            spec.setAll(Json.parseFormatted("""
                    {'persistentVolumeClaimRetentionPolicy': {'whenDeleted': '%s', 'whenScaled': '%s'},
                     'volumeClaimTemplates': [{'metadata': {'name': 'data'}, 'spec':
                       {'storageClassName': '', 'accessModes': ['ReadWriteOnce'], 'resources': {'requests': {'storage': '1Gi'}}}}]}
                    """, pick("Retain", "Delete"), pick("Retain", "Delete")));
        }
        return spec;
    }

    private ObjectNode jobSpec() {
        ObjectNode spec = Json.parseFormatted(
                "{'parallelism': %d, 'backoffLimit': %d, 'suspend': %s}", random.nextInt(1, 4), pick(1, 3, 6), paused);
        if (indexed || !oneIn(3)) {
            spec.put("completions", random.nextInt(2, 6));
        }
        if (indexed) {
            spec.put("completionMode", "Indexed");
            if (oneIn(3)) {
                spec.put("backoffLimitPerIndex", pick(0, 1)).put("maxFailedIndexes", 1);
            }
            if (oneIn(4)) {
                spec.set(
                        "successPolicy",
                        Json.parseFormatted("{'rules': [{'succeededCount': 1, 'succeededIndexes': '0'}]}"));
            }
        }
        if (oneIn(3)) {
            String action = pick("Ignore", spec.has("backoffLimitPerIndex") ? "FailIndex" : "Count", "FailJob");
            spec.set(
                    "podFailurePolicy",
                    Json.parseFormatted(
                            "{'rules': [{'action': '%s', 'onExitCodes': {'operator': 'In', 'values': [42]}}]}",
                            action));
        } else if (oneIn(3)) {
            spec.put("podReplacementPolicy", "Failed");
        }
        return spec;
    }

    private void addScaleStep() {
        int size = random.nextInt(0, 5);
        switch (kind) {
            case Job ->
                addPatchStep(
                        indexed
                                ? Json.parseFormatted("{'completions': %d, 'parallelism': %d}", size + 1, size + 1)
                                : Json.parseFormatted("{'parallelism': %d}", size));
            case DaemonSet -> addPodEventStep(pick(PodEvent.values()));
            default ->
                addPatchStep(
                        kind == Kind.StatefulSet && oneIn(4)
                                ? Json.parseFormatted("{'ordinals': {'start': %d}}", size % 3)
                                : Json.parseFormatted("{'replicas': %d}", size));
        }
    }

    private ObjectNode togglePause() {
        paused = !paused;
        return Json.parseFormatted("{'%s': %s}", kind == Kind.Job ? "suspend" : "paused", paused);
    }

    private ObjectNode randomStrategy() {
        String field = kind == Kind.Deployment ? "strategy" : "updateStrategy";
        if (oneIn(4)) {
            String type = kind == Kind.Deployment ? "Recreate" : "OnDelete";
            return Json.parseFormatted("{'%s': {'type': '%s', 'rollingUpdate': null}}", field, type);
        }
        String amount = pick("1", "1", "2", "'25%'", "'50%'");
        String limits = "'maxSurge': %s, 'maxUnavailable': %s";
        String rollingUpdate = kind == Kind.StatefulSet
                ? "'partition': " + pick(0, 0, 1, 2)
                : pick(
                        limits.formatted(amount, 0),
                        limits.formatted(0, amount),
                        limits.formatted(amount, kind == Kind.Deployment ? 1 : 0));
        return Json.parseFormatted("{'%s': {'type': 'RollingUpdate', 'rollingUpdate': {%s}}}", field, rollingUpdate);
    }

    /** A new template, or a rollback. */
    private ObjectNode nextTemplate() {
        return kind != Kind.DaemonSet && oneIn(4) ? templates.get(random.nextInt(templates.size())) : newTemplate();
    }

    private ObjectNode newTemplate() {
        String image = (!templates.isEmpty() && oneIn(4) ? FakeKubelet.BROKEN_IMAGE : "app") + ":" + templates.size();
        String port = kind != Kind.DaemonSet && oneIn(3) ? "other" : "http";
        String placement = kind == Kind.DaemonSet
                ? "'nodeSelector': {'pool': '%s'}, 'tolerations': [%s]"
                        .formatted(oneIn(5) ? "b" : "a", oneIn(5) ? "" : "{'key': 'b', 'operator': 'Exists'}")
                : "'nodeName': 'node-a1'";
        ObjectNode template = Json.parseFormatted("""
                {'metadata': {'labels': {'app': 'web'}},
                 'spec': {'schedulerName': 'none', 'automountServiceAccountToken': false, 'restartPolicy': '%s', %s,
                   'containers': [{'name': 'app', 'image': '%s', 'ports': [{'name': '%s', 'containerPort': 8080}]}]}}
                """, kind == Kind.Job ? "Never" : "Always", placement, image, port);
        templates.add(template);
        return template;
    }

    private void recreateWorkload() {
        String policy = pick("Background", "Foreground", "Orphan");
        steps.add(new Step.Request("DELETE", kind, Json.parseFormatted("{'propagationPolicy': '%s'}", policy)));
        // While the name of one pod is taken, Kubernetes creates none with a higher ordinal.
        if (policy.equals("Foreground") || oneIn(2) || (kind == Kind.StatefulSet && policy.equals("Background"))) {
            steps.add(new Step.KubeletSync(MAX_SYNC_ROUNDS));
        }
        createWorkload(oneIn(2) ? templates.getLast() : newTemplate());
    }

    private void createService() {
        ObjectNode spec = Json.parseFormatted("{'selector': {'app': 'web'}, 'ports': %s}", randomPorts());
        if (oneIn(3)) {
            spec.put("clusterIP", "None");
        }
        steps.add(new Step.Request(
                "POST",
                Kind.Service,
                Json.parseFormatted("{'metadata': {'name': '%s'}, 'spec': %s}", WORKLOAD_NAME, spec)));
    }

    private String randomPorts() {
        String named = "{'name': 'a', 'port': 80, 'targetPort': 'http'}";
        String numbered = "{'name': 'b', 'port': 81, 'targetPort': 9090}";
        return "[" + pick(named, named, numbered, named + ", " + numbered) + "]";
    }

    private void changeService() {
        if (oneIn(5)) {
            String policy = pick("Background", "Foreground", "Orphan");
            steps.add(new Step.Request(
                    "DELETE", Kind.Service, Json.parseFormatted("{'propagationPolicy': '%s'}", policy)));
            // Kubernetes stops updating the slices of a Service that finds an orphaned one.
            steps.add(new Step.Request("DELETE", Kind.EndpointSlice, Json.parseFormatted("{}")));
            createService();
            return;
        }
        ObjectNode patch = pick(
                Json.parseFormatted("{'spec': {'ports': %s}}", randomPorts()),
                Json.parseFormatted("{'spec': {'publishNotReadyAddresses': %s}}", !oneIn(4)),
                Json.parseFormatted("{'spec': {'selector': %s}}", pick("{'app': 'web'}", "{'app': 'other'}", "null")),
                Json.parseFormatted("{'metadata': {'labels': {'tier': %s}}}", pick("'front'", "null")));
        steps.add(new Step.Request("PATCH", Kind.Service, patch));
    }

    private void addPatchStep(ObjectNode spec) {
        steps.add(new Step.Request("PATCH", kind, Json.parseFormatted("{'spec': %s}", spec)));
    }

    private void addPodEventStep(PodEvent event) {
        steps.add(new Step.PodAction(event, random.nextInt(60)));
        if (kind == Kind.StatefulSet && event == PodEvent.LOSES_ITS_LABEL) {
            // While the name of one pod is taken, Kubernetes does not manage those with higher ordinals.
            steps.add(new Step.Request("DELETE", Kind.Pod, Json.parseFormatted("{'gracePeriodSeconds': 0}")));
        }
    }

    private boolean oneIn(int chances) {
        return random.nextInt(chances) == 0;
    }

    @SafeVarargs
    private <T> T pick(T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
