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
                    State state = State.of(pod);
                    return state.readyContainers + "/" + state.totalContainers;
                })
                .textColumn("Status", "The aggregate status of the pod's containers.", pod -> State.of(pod).status)
                .timeColumn(
                        "Restarts",
                        "The number of container restarts and the time since the last one.",
                        (pod, now) -> State.of(pod).restarts(now))
                .ageColumn()
                .beginWideColumns()
                .textColumn("IP", "The IP address of the pod.", PodColumns::formatAddress)
                .textColumn(
                        "Node",
                        "The node that the pod is bound to.",
                        pod -> Cells.textOr(Cells.NONE, pod, "spec", "nodeName"))
                .textColumn(
                        "Nominated Node",
                        "The node on which pods are being preempted for this pod.",
                        pod -> Cells.textOr(Cells.NONE, pod, "status", "nominatedNodeName"))
                .textColumn(
                        "Readiness Gates",
                        "The number of satisfied readiness gates and of all gates.",
                        PodColumns::formatReadinessGates)
                .conditions(PodColumns::conditions)
                .build();
    }

    private static String formatAddress(ObjectNode pod) {
        String first = Cells.text(Cells.at(pod, "status", "podIPs").path(0), "ip");
        return first.isEmpty() ? Cells.textOr(Cells.NONE, pod, "status", "podIP") : first;
    }

    private static String formatReadinessGates(ObjectNode pod) {
        JsonNode gates = Cells.at(pod, "spec", "readinessGates");
        long passed = 0;
        for (JsonNode gate : gates) {
            JsonNode first = findCondition(pod, Cells.text(gate, "conditionType"));
            passed += first != null && Cells.text(first, "status").equals("True") ? 1 : 0;
        }
        return gates.isEmpty() ? Cells.NONE : passed + "/" + gates.size();
    }

    private static @Nullable JsonNode findCondition(ObjectNode pod, String condition) {
        for (JsonNode each : Cells.at(pod, "status", "conditions")) {
            if (Cells.text(each, "type").equals(condition)) {
                return each;
            }
        }
        return null;
    }

    private static List<RowCondition> conditions(ObjectNode pod) {
        return switch (Cells.text(pod, "status", "phase")) {
            case "Succeeded" ->
                List.of(new RowCondition("Completed", "True", "Succeeded", "The pod has completed successfully."));
            case "Failed" -> List.of(new RowCondition("Completed", "True", "Failed", "The pod failed."));
            default -> List.of();
        };
    }

    /** The values computed in one pass over the container statuses. */
    private static final class State {

        private final ObjectNode pod;
        private final Set<String> sidecars = new HashSet<>();
        private String status;
        private long totalContainers;
        private long readyContainers;
        private long restarts;
        private String lastRestart = "";
        private long sidecarRestarts;
        private String lastSidecarRestart = "";

        private State(ObjectNode pod) {
            this.pod = pod;
            this.status = Cells.text(pod, "status", "phase");
        }

        static State of(ObjectNode pod) {
            State state = new State(pod);
            state.reason();
            boolean initializing = state.scanInitContainers();
            if (!initializing || Cells.isTrue(pod, "Initialized")) {
                state.scanContainers();
            }
            state.applyTerminatingStatus();
            return state;
        }

        String restarts(Instant now) {
            return restarts == 0 || lastRestart.isEmpty()
                    ? Long.toString(restarts)
                    : restarts + " (" + Ages.since(lastRestart, now) + " ago)";
        }

        private void reason() {
            status = Cells.textOr(status, pod, "status", "reason");
            for (JsonNode condition : Cells.at(pod, "status", "conditions")) {
                if (Cells.text(condition, "type").equals("PodScheduled")
                        && Cells.text(condition, "reason").equals("SchedulingGated")) {
                    status = "SchedulingGated";
                }
            }
        }

        /** Processes the init containers, and returns whether one has not finished. */
        private boolean scanInitContainers() {
            JsonNode specs = Cells.at(pod, "spec", "initContainers");
            totalContainers = Cells.at(pod, "spec", "containers").size();
            for (JsonNode spec : specs) {
                if (Cells.text(spec, "restartPolicy").equals("Always")) {
                    sidecars.add(Cells.text(spec, "name"));
                    totalContainers++;
                }
            }
            int index = 0;
            for (JsonNode container : Cells.at(pod, "status", "initContainerStatuses")) {
                boolean sidecar = sidecars.contains(Cells.text(container, "name"));
                countRestarts(container, sidecar);
                JsonNode terminated = Cells.at(container, "state", "terminated");
                boolean done = terminated.isObject() && Cells.integer(terminated, "exitCode") == 0;
                boolean runs = sidecar && Cells.flag(container, "started");
                if (!done && !runs) {
                    status = "Init:" + initStatus(container, index + "/" + specs.size());
                    return true;
                }
                readyContainers += !done && Cells.flag(container, "ready") ? 1 : 0;
                index++;
            }
            return false;
        }

        private void countRestarts(JsonNode container, boolean sidecar) {
            long count = Cells.integer(container, "restartCount");
            String finishedAt = Cells.text(container, "lastState", "terminated", "finishedAt");
            restarts += count;
            lastRestart = laterTimestamp(lastRestart, finishedAt);
            if (sidecar) {
                sidecarRestarts += count;
                lastSidecarRestart = laterTimestamp(lastSidecarRestart, finishedAt);
            }
        }

        private static String initStatus(JsonNode container, String progress) {
            JsonNode terminated = Cells.at(container, "state", "terminated");
            if (terminated.isObject()) {
                return terminationReason(terminated);
            }
            String waiting = Cells.text(container, "state", "waiting", "reason");
            return waiting.isEmpty() || waiting.equals("PodInitializing") ? progress : waiting;
        }

        private static String terminationReason(JsonNode terminated) {
            String code = Cells.integer(terminated, "signal") != 0
                    ? "Signal:" + Cells.integer(terminated, "signal")
                    : "ExitCode:" + Cells.integer(terminated, "exitCode");
            return Cells.textOr(code, terminated, "reason");
        }

        /**
         * Processes the containers in reverse order, so that the first one determines the status. Completed init
         * containers no longer count.
         */
        private void scanContainers() {
            restarts = sidecarRestarts;
            lastRestart = lastSidecarRestart;
            boolean running = false;
            List<JsonNode> all = new ArrayList<>();
            Cells.at(pod, "status", "containerStatuses").forEach(all::add);
            for (JsonNode container : all.reversed()) {
                countRestarts(container, false);
                JsonNode state = container.path("state");
                if (!Cells.text(state, "waiting", "reason").isEmpty()) {
                    status = Cells.text(state, "waiting", "reason");
                } else if (state.path("terminated").isObject()) {
                    status = terminationReason(state.path("terminated"));
                } else if (Cells.flag(container, "ready")
                        && state.path("running").isObject()) {
                    running = true;
                    readyContainers++;
                }
            }
            if (running && status.equals("Completed")) {
                status = Cells.isTrue(pod, "Ready") ? "Running" : "NotReady";
            }
        }

        private void applyTerminatingStatus() {
            String phase = Cells.text(pod, "status", "phase");
            if (!Cells.isTerminating(pod)) {
                return;
            }
            if (Cells.text(pod, "status", "reason").equals("NodeLost")) {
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
