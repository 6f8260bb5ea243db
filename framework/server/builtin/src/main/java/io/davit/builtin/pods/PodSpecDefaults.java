package io.davit.builtin.pods;

import io.davit.builtin.rules.Defaulting;
import io.davit.model.quantity.Quantity;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sets the defaults of a pod spec, in a pod or a template. {@link PodOnlyDefaults} sets those that apply only to pods.
 */
public final class PodSpecDefaults {

    private static final List<String> PROBE_FIELDS = List.of("livenessProbe", "readinessProbe", "startupProbe");

    private PodSpecDefaults() {}

    public static void apply(ObjectNode spec) {
        Defaulting.defaultStringIfEmpty(spec, "dnsPolicy", "ClusterFirst");
        Defaulting.defaultStringIfEmpty(spec, "restartPolicy", "Always");
        Defaulting.ensureObject(spec, "securityContext");
        Defaulting.defaultNumber(spec, "terminationGracePeriodSeconds", 30);
        Defaulting.defaultStringIfEmpty(spec, "schedulerName", "default-scheduler");
        syncServiceAccountFields(spec);
        for (String list : List.of("containers", "initContainers", "ephemeralContainers")) {
            Defaulting.objectsInList(spec, list).forEach(PodSpecDefaults::setContainerDefaults);
        }
        Defaulting.objectsInList(spec, "volumes").forEach(VolumeDefaults::apply);
        roundQuantities(spec, "overhead");
        roundResourceRequirements(Defaulting.objectOrNull(spec, "resources"));
    }

    /** Keeps the deprecated {@code serviceAccount} in sync with {@code serviceAccountName}, which takes precedence. */
    private static void syncServiceAccountFields(ObjectNode spec) {
        String name = spec.path("serviceAccountName").asString("");
        String old = spec.path("serviceAccount").asString("");
        String retained = name.isEmpty() ? old : name;
        if (retained.isEmpty()) {
            spec.remove("serviceAccount");
            spec.remove("serviceAccountName");
        } else {
            spec.put("serviceAccountName", retained);
            spec.put("serviceAccount", retained);
        }
    }

    private static void setContainerDefaults(ObjectNode container) {
        Defaulting.defaultStringIfEmpty(
                container,
                "imagePullPolicy",
                PullPolicyDefault.forImage(container.path("image").asString("")));
        Defaulting.defaultStringIfEmpty(container, "terminationMessagePath", "/dev/termination-log");
        Defaulting.defaultStringIfEmpty(container, "terminationMessagePolicy", "File");
        Defaulting.objectsInList(container, "ports")
                .forEach(port -> Defaulting.defaultStringIfEmpty(port, "protocol", "TCP"));
        Defaulting.objectsInList(container, "env").forEach(PodSpecDefaults::setEnvVarDefaults);
        roundResourceRequirements(Defaulting.objectOrNull(container, "resources"));
        PROBE_FIELDS.forEach(probe -> setProbeDefaults(Defaulting.objectOrNull(container, probe)));
        for (String hook : List.of("postStart", "preStop")) {
            setHttpGetDefaults(Defaulting.objectOrNull(
                    Defaulting.objectOrNull(Defaulting.objectOrNull(container, "lifecycle"), hook), "httpGet"));
        }
        ObjectNode context = Defaulting.objectOrNull(container, "securityContext");
        if (context != null && context.path("procMount").isString()) {
            Defaulting.defaultStringIfAbsent(context, "procMount", "Default");
        }
    }

    private static void setEnvVarDefaults(ObjectNode variable) {
        ObjectNode from = Defaulting.objectOrNull(variable, "valueFrom");
        setFieldRefDefaults(Defaulting.objectOrNull(from, "fieldRef"));
        setDefaultDivisor(Defaulting.objectOrNull(from, "resourceFieldRef"));
        ObjectNode file = Defaulting.objectOrNull(from, "fileKeyRef");
        if (file != null) {
            Defaulting.defaultBoolean(file, "optional", false);
        }
    }

    static void setFieldRefDefaults(@Nullable ObjectNode selector) {
        if (selector != null) {
            Defaulting.defaultStringIfEmpty(selector, "apiVersion", "v1");
        }
    }

    static void setDefaultDivisor(@Nullable ObjectNode selector) {
        if (selector != null) {
            Defaulting.defaultStringIfEmpty(selector, "divisor", "0");
        }
    }

    private static void setProbeDefaults(@Nullable ObjectNode probe) {
        if (probe == null) {
            return;
        }
        Defaulting.defaultNumberIfZero(probe, "timeoutSeconds", 1);
        Defaulting.defaultNumberIfZero(probe, "periodSeconds", 10);
        Defaulting.defaultNumberIfZero(probe, "successThreshold", 1);
        Defaulting.defaultNumberIfZero(probe, "failureThreshold", 3);
        setHttpGetDefaults(Defaulting.objectOrNull(probe, "httpGet"));
        ObjectNode grpc = Defaulting.objectOrNull(probe, "grpc");
        if (grpc != null && !grpc.path("service").isString()) {
            grpc.put("service", "");
        }
    }

    private static void setHttpGetDefaults(@Nullable ObjectNode action) {
        if (action != null) {
            Defaulting.defaultStringIfEmpty(action, "path", "/");
            Defaulting.defaultStringIfEmpty(action, "scheme", "HTTP");
        }
    }

    private static void roundResourceRequirements(@Nullable ObjectNode resources) {
        if (resources != null) {
            roundQuantities(resources, "limits");
            roundQuantities(resources, "requests");
        }
    }

    /** Rounds quantities up to milli-units. */
    private static void roundQuantities(ObjectNode owner, String field) {
        ObjectNode list = Defaulting.objectOrNull(owner, field);
        if (list == null) {
            return;
        }
        for (String name : List.copyOf(list.propertyNames())) {
            JsonNode value = list.get(name);
            if (value != null && value.isString()) {
                list.put(
                        name,
                        Quantity.parse(value.stringValue()).roundedUpToMilli().toString());
            }
        }
    }
}
