package io.davit.builtin.pods;

import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.model.json.Json;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sets the defaults that apply to pods but not to pod templates. {@link PodSpecDefaults} sets those that apply to both.
 */
final class PodOnlyDefaults {

    private PodOnlyDefaults() {}

    static void apply(ObjectNode pod) {
        ObjectNode spec = Defaulting.ensureObject(pod, "spec");
        Defaulting.defaultBoolean(spec, "enableServiceLinks", true);
        if (spec.path("terminationGracePeriodSeconds").asLong(0) < 0) {
            spec.put("terminationGracePeriodSeconds", 1);
        }
        for (String list : List.of("containers", "initContainers")) {
            for (ObjectNode container : Defaulting.objectsInList(spec, list)) {
                defaultRequestsFromLimits(container);
                if (spec.path("hostNetwork").asBoolean(false)) {
                    setDefaultHostPorts(container);
                }
            }
        }
        PodSpecDefaults.apply(spec);
        setDefaultPodRequests(spec);
        ObjectNode status = Defaulting.objectOrNull(pod, "status");
        if (status != null) {
            syncPodIps(status);
        }
    }

    /** Keeps {@code podIP} equal to the first entry of {@code podIPs}. If they differ, {@code podIP} wins. */
    private static void syncPodIps(ObjectNode status) {
        String first = status.path("podIPs").path(0).path("ip").asString("");
        String address = status.path("podIP").asString("");
        if (!address.isEmpty() && !address.equals(first)) {
            status.set("podIPs", Json.array().add(Json.object().put("ip", address)));
        } else if (!first.isEmpty()) {
            status.put("podIP", first);
        }
    }

    /** Defaults each missing request to the corresponding limit. */
    private static void defaultRequestsFromLimits(ObjectNode container) {
        ObjectNode resources = Defaulting.objectOrNull(container, "resources");
        ObjectNode limits = Defaulting.objectOrNull(resources, "limits");
        if (resources == null || limits == null || limits.isEmpty()) {
            return;
        }
        ObjectNode requests = Defaulting.ensureObject(resources, "requests");
        limits.properties().forEach(limit -> {
            if (!requests.has(limit.getKey())) {
                requests.set(limit.getKey(), limit.getValue());
            }
        });
    }

    private static void setDefaultHostPorts(ObjectNode container) {
        for (ObjectNode port : Defaulting.objectsInList(container, "ports")) {
            int number = port.path("containerPort").asInt(0);
            if (number != 0) {
                Defaulting.defaultNumberIfZero(port, "hostPort", number);
            }
        }
    }

    /**
     * If pod-level limits are set, defaults the pod-level requests to the containers' aggregate requests, or else to
     * the limits.
     */
    private static void setDefaultPodRequests(ObjectNode spec) {
        ObjectNode resources = Defaulting.objectOrNull(spec, "resources");
        ObjectNode limits = Defaulting.objectOrNull(resources, "limits");
        if (resources == null || limits == null || limits.isEmpty()) {
            return;
        }
        ObjectNode requests = Defaulting.ensureObject(resources, "requests");
        PodResources.aggregateRequests(Field.of(spec)).forEach((name, sum) -> {
            if (!requests.has(name) && isPodLevelResource(name)) {
                requests.put(name, sum.toString());
            }
        });
        limits.properties().forEach(limit -> {
            if (!requests.has(limit.getKey()) && isPodLevelResource(limit.getKey())) {
                requests.set(limit.getKey(), limit.getValue());
            }
        });
    }

    private static boolean isPodLevelResource(String resource) {
        return resource.equals("cpu") || resource.equals("memory") || resource.startsWith("hugepages-");
    }
}
