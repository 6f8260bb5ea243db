package io.davit.builtin.pods;

import io.davit.kinds.table.Ages;
import io.davit.kinds.table.Cells;
import io.davit.kinds.table.RowCondition;
import io.davit.kinds.table.TablePrinter;
import io.davit.kinds.table.TablePrinterBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Table columns for pods. The status column starts from the phase or reason, which is overridden in turn by the state
 * of the init containers, the state of the containers, and deletion.
 */
final class PodColumns {

    private PodColumns() {}

    static TablePrinter forPods() {
        return TablePrinterBuilder.withNameColumn()
                .textColumn("Ready", "The number of ready containers and of all containers.", pod -> {
                    PodSummary state = PodSummary.of(pod);
                    return state.readyContainerCount + "/" + state.containerCount;
                })
                .textColumn("Status", "The aggregate status of the pod's containers.", pod -> PodSummary.of(pod).status)
                .timeColumn(
                        "Restarts",
                        "The number of container restarts and the time since the last one.",
                        (pod, now) -> PodSummary.of(pod).formatRestarts(now))
                .ageColumn()
                .beginWideColumns()
                .textColumn("IP", "The IP address of the pod.", PodColumns::formatAddress)
                .textColumn(
                        "Node",
                        "The node that the pod is bound to.",
                        pod -> Cells.stringOr(Cells.NONE, pod, "spec", "nodeName"))
                .textColumn(
                        "Nominated Node",
                        "The node on which pods are being preempted for this pod.",
                        pod -> Cells.stringOr(Cells.NONE, pod, "status", "nominatedNodeName"))
                .textColumn(
                        "Readiness Gates",
                        "The number of satisfied readiness gates and of all gates.",
                        PodColumns::formatReadinessGates)
                .conditions(PodColumns::rowConditions)
                .build();
    }

    private static String formatAddress(ObjectNode pod) {
        String first = Cells.stringAt(Cells.nodeAt(pod, "status", "podIPs").path(0), "ip");
        return first.isEmpty() ? Cells.stringOr(Cells.NONE, pod, "status", "podIP") : first;
    }

    private static String formatReadinessGates(ObjectNode pod) {
        JsonNode gates = Cells.nodeAt(pod, "spec", "readinessGates");
        long passed = 0;
        for (JsonNode gate : gates) {
            JsonNode first = findCondition(pod, Cells.stringAt(gate, "conditionType"));
            passed += first != null && Cells.stringAt(first, "status").equals("True") ? 1 : 0;
        }
        return gates.isEmpty() ? Cells.NONE : passed + "/" + gates.size();
    }

    private static @Nullable JsonNode findCondition(ObjectNode pod, String condition) {
        for (JsonNode each : Cells.nodeAt(pod, "status", "conditions")) {
            if (Cells.stringAt(each, "type").equals(condition)) {
                return each;
            }
        }
        return null;
    }

    private static List<RowCondition> rowConditions(ObjectNode pod) {
        return switch (Cells.stringAt(pod, "status", "phase")) {
            case "Succeeded" ->
                List.of(new RowCondition("Completed", "True", "Succeeded", "The pod has completed successfully."));
            case "Failed" -> List.of(new RowCondition("Completed", "True", "Failed", "The pod failed."));
            default -> List.of();
        };
    }

    /** The values computed in one pass over the container statuses. */
    private static final class PodSummary {

        private final ObjectNode pod;
        private final Set<String> sidecarNames = new HashSet<>();
        private String status;
        private long containerCount;
        private long readyContainerCount;
        private long restartCount;
        private String lastRestartTime = "";
        private long sidecarRestartCount;
        private String lastSidecarRestartTime = "";

        private PodSummary(ObjectNode pod) {
            this.pod = pod;
            this.status = Cells.stringAt(pod, "status", "phase");
        }

        static PodSummary of(ObjectNode pod) {
            PodSummary state = new PodSummary(pod);
            state.applyPodReason();
            boolean initializing = state.scanInitContainers();
            if (!initializing || Cells.isConditionTrue(pod, "Initialized")) {
                state.scanContainers();
            }
            state.applyTerminatingStatus();
            return state;
        }

        String formatRestarts(Instant now) {
            return restartCount == 0 || lastRestartTime.isEmpty()
                    ? Long.toString(restartCount)
                    : restartCount + " (" + Ages.formatAgeSince(lastRestartTime, now) + " ago)";
        }

        private void applyPodReason() {
            status = Cells.stringOr(status, pod, "status", "reason");
            for (JsonNode condition : Cells.nodeAt(pod, "status", "conditions")) {
                if (Cells.stringAt(condition, "type").equals("PodScheduled")
                        && Cells.stringAt(condition, "reason").equals("SchedulingGated")) {
                    status = "SchedulingGated";
                }
            }
        }

        /** Processes the init containers, and returns whether one has not finished. */
        private boolean scanInitContainers() {
            JsonNode specs = Cells.nodeAt(pod, "spec", "initContainers");
            containerCount = Cells.nodeAt(pod, "spec", "containers").size();
            for (JsonNode spec : specs) {
                if (Cells.stringAt(spec, "restartPolicy").equals("Always")) {
                    sidecarNames.add(Cells.stringAt(spec, "name"));
                    containerCount++;
                }
            }
            int index = 0;
            for (JsonNode container : Cells.nodeAt(pod, "status", "initContainerStatuses")) {
                boolean sidecar = sidecarNames.contains(Cells.stringAt(container, "name"));
                countRestarts(container, sidecar);
                JsonNode terminated = Cells.nodeAt(container, "state", "terminated");
                boolean done = terminated.isObject() && Cells.longAt(terminated, "exitCode") == 0;
                boolean runs = sidecar && Cells.booleanAt(container, "started");
                if (!done && !runs) {
                    status = "Init:" + formatInitStatus(container, index + "/" + specs.size());
                    return true;
                }
                readyContainerCount += !done && Cells.booleanAt(container, "ready") ? 1 : 0;
                index++;
            }
            return false;
        }

        private void countRestarts(JsonNode container, boolean sidecar) {
            long count = Cells.longAt(container, "restartCount");
            String finishedAt = Cells.stringAt(container, "lastState", "terminated", "finishedAt");
            restartCount += count;
            lastRestartTime = laterTimestamp(lastRestartTime, finishedAt);
            if (sidecar) {
                sidecarRestartCount += count;
                lastSidecarRestartTime = laterTimestamp(lastSidecarRestartTime, finishedAt);
            }
        }

        private static String formatInitStatus(JsonNode container, String progress) {
            JsonNode terminated = Cells.nodeAt(container, "state", "terminated");
            if (terminated.isObject()) {
                return terminationReason(terminated);
            }
            String waiting = Cells.stringAt(container, "state", "waiting", "reason");
            return waiting.isEmpty() || waiting.equals("PodInitializing") ? progress : waiting;
        }

        private static String terminationReason(JsonNode terminated) {
            String code = Cells.longAt(terminated, "signal") != 0
                    ? "Signal:" + Cells.longAt(terminated, "signal")
                    : "ExitCode:" + Cells.longAt(terminated, "exitCode");
            return Cells.stringOr(code, terminated, "reason");
        }

        /**
         * Processes the containers in reverse order, so that the first one determines the status. Completed init
         * containers no longer count.
         */
        private void scanContainers() {
            restartCount = sidecarRestartCount;
            lastRestartTime = lastSidecarRestartTime;
            boolean running = false;
            List<JsonNode> all = new ArrayList<>();
            Cells.nodeAt(pod, "status", "containerStatuses").forEach(all::add);
            for (JsonNode container : all.reversed()) {
                countRestarts(container, false);
                JsonNode state = container.path("state");
                if (!Cells.stringAt(state, "waiting", "reason").isEmpty()) {
                    status = Cells.stringAt(state, "waiting", "reason");
                } else if (state.path("terminated").isObject()) {
                    status = terminationReason(state.path("terminated"));
                } else if (Cells.booleanAt(container, "ready")
                        && state.path("running").isObject()) {
                    running = true;
                    readyContainerCount++;
                }
            }
            if (running && status.equals("Completed")) {
                status = Cells.isConditionTrue(pod, "Ready") ? "Running" : "NotReady";
            }
        }

        private void applyTerminatingStatus() {
            String phase = Cells.stringAt(pod, "status", "phase");
            if (!Cells.isTerminating(pod)) {
                return;
            }
            if (Cells.stringAt(pod, "status", "reason").equals("NodeLost")) {
                status = "Unknown";
            } else if (!phase.equals("Succeeded") && !phase.equals("Failed")) {
                status = "Terminating";
            }
        }

        private static String laterTimestamp(String one, String other) {
            Instant first = Ages.parseInstant(one);
            Instant second = Ages.parseInstant(other);
            return second != null && (first == null || first.isBefore(second)) ? other : one;
        }
    }
}
