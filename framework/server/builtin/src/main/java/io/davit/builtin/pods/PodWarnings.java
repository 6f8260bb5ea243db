package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.IpValidation;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Warnings about pods that are valid but probably not intended. */
public final class PodWarnings {

    private static final Map<String, String> DEPRECATED_LABEL_WARNINGS = Map.of(
            "beta.kubernetes.io/arch", "deprecated since v1.14; use \"kubernetes.io/arch\" instead",
            "beta.kubernetes.io/os", "deprecated since v1.14; use \"kubernetes.io/os\" instead",
            "failure-domain.beta.kubernetes.io/region",
                    "deprecated since v1.17; use \"topology.kubernetes.io/region\" instead",
            "failure-domain.beta.kubernetes.io/zone",
                    "deprecated since v1.17; use \"topology.kubernetes.io/zone\" instead",
            "beta.kubernetes.io/instance-type",
                    "deprecated since v1.17; use \"node.kubernetes.io/instance-type\" instead");
    private static final String NULL_SELECTOR_WARNING = ": a null labelSelector results in matching no pod";
    private static final String SECCOMP_WARNING =
            ": non-functional in v1.27+; use the \"seccompProfile\" field instead";
    private static final String REQUIRED_DURING_SCHEDULING_FIELD = "requiredDuringSchedulingIgnoredDuringExecution";
    private static final String PREFERRED_DURING_SCHEDULING_FIELD = "preferredDuringSchedulingIgnoredDuringExecution";

    /**
     * The maximum number of duplicates that a port is compared with. The pairs grow quadratically, and a response
     * cannot carry more warnings anyway.
     */
    private static final int MAX_PORT_COMPARISONS = 64;

    private final Field spec;
    private final Field annotations;
    private final boolean isPod;
    private final Consumer<String> warningSink;

    private PodWarnings(Field owner, boolean isPod, Consumer<String> warningSink) {
        this.spec = owner.get("spec");
        this.annotations = owner.get("metadata").get("annotations");
        this.isPod = isPod;
        this.warningSink = warningSink;
    }

    static void addPodWarnings(Field pod, Consumer<String> warn) {
        new PodWarnings(pod, true, warn).checkAll();
    }

    /** Adds the warnings for a pod template, with paths relative to the enclosing object. */
    public static void addTemplateWarnings(Field template, Consumer<String> warn) {
        new PodWarnings(template, false, warn).checkAll();
    }

    private void checkAll() {
        checkDeprecatedNodeLabels();
        checkTopologySpread();
        checkDeprecatedAnnotations();
        VolumeWarnings.addWarnings(spec.get("volumes"), warningSink);
        checkDuplicates();
        checkFractionalByteResources(spec.get("overhead"));
        if (spec.get("securityContext").get("seccompProfile").isAbsent()) {
            warnIfAnnotationPresent(PodAnnotationRules.SECCOMP_POD_ANNOTATION, SECCOMP_WARNING);
        }
        Containers.all(spec).forEach(this::checkContainer);
        checkPorts();
        if (spec.get("terminationGracePeriodSeconds").longValue() < 0) {
            warningSink.accept(spec.get("terminationGracePeriodSeconds").path()
                    + ": must be >= 0; negative values are invalid and will be treated as 1");
        }
        checkAffinities();
        checkIpAddresses();
    }

    private void checkDeprecatedNodeLabels() {
        for (Field.Entry label : spec.get("nodeSelector").entries()) {
            String old = DEPRECATED_LABEL_WARNINGS.get(label.key());
            if (old != null) {
                warningSink.accept(label.value().path() + ": " + old);
            }
        }
        Field affinity = spec.get("affinity").get("nodeAffinity");
        affinity.get(REQUIRED_DURING_SCHEDULING_FIELD)
                .get("nodeSelectorTerms")
                .items()
                .forEach(this::checkNodeSelectorTerm);
        affinity.get(PREFERRED_DURING_SCHEDULING_FIELD)
                .items()
                .forEach(term -> checkNodeSelectorTerm(term.get("preference")));
    }

    private void checkNodeSelectorTerm(Field term) {
        for (Field expression : term.get("matchExpressions").items()) {
            checkDeprecatedLabel(expression.get("key"));
        }
    }

    private void checkDeprecatedLabel(Field key) {
        String old = DEPRECATED_LABEL_WARNINGS.get(key.text());
        if (old != null) {
            warningSink.accept(key.path() + ": " + key.text() + " is " + old);
        }
    }

    private void checkTopologySpread() {
        for (Field constraint : spec.get("topologySpreadConstraints").items()) {
            checkDeprecatedLabel(constraint.get("topologyKey"));
            if (constraint.get("labelSelector").isAbsent()) {
                warningSink.accept(constraint.get("labelSelector").path() + NULL_SELECTOR_WARNING);
            }
        }
    }

    private void checkDeprecatedAnnotations() {
        warnIfAnnotationPresent(
                "scheduler.alpha.kubernetes.io/critical-pod",
                ": non-functional in v1.16+; use the \"priorityClassName\" field instead");
        warnIfAnnotationPresent(
                "security.alpha.kubernetes.io/sysctls",
                ": non-functional in v1.11+; use the \"sysctls\" field instead");
        warnIfAnnotationPresent(
                "security.alpha.kubernetes.io/unsafe-sysctls",
                ": non-functional in v1.11+; use the \"sysctls\" field instead");
    }

    private void warnIfAnnotationPresent(String key, String warning) {
        if (annotations.getMapValue(key).isPresent()) {
            warningSink.accept(annotations.getMapValue(key).path() + warning);
        }
    }

    private void checkDuplicates() {
        checkDuplicates(spec.get("hostAliases"), "ip");
        checkDuplicates(spec.get("imagePullSecrets"), "name");
        for (Field secret : spec.get("imagePullSecrets").items()) {
            if (secret.get("name").text().isEmpty()) {
                warningSink.accept(secret.get("name").path() + ": invalid empty name \"\"");
            }
        }
    }

    private void checkDuplicates(Field list, String key) {
        Set<String> seen = new HashSet<>();
        for (Field each : list.items()) {
            if (!seen.add(each.get(key).text())) {
                warningSink.accept(each.get(key).path() + ": duplicate " + key + " "
                        + Json.quote(each.get(key).text()));
            }
        }
    }

    private void checkContainer(Field container) {
        String name = container.get("name").text();
        if (container.get("securityContext").get("seccompProfile").isAbsent()) {
            warnIfAnnotationPresent(PodAnnotationRules.SECCOMP_CONTAINER_ANNOTATION_PREFIX + name, SECCOMP_WARNING);
        }
        boolean confined = spec.get("securityContext").get("appArmorProfile").isPresent()
                || container.get("securityContext").get("appArmorProfile").isPresent();
        if (!isPod && !confined) {
            warnIfAnnotationPresent(
                    PodAnnotationRules.APP_ARMOR_ANNOTATION_PREFIX + name, AppArmor.DEPRECATION_WARNING);
        }
        Field resources = container.get("resources");
        for (String unit : List.of("memory", "ephemeral-storage")) {
            checkFractionalBytes(resources.get("limits").getMapValue(unit));
            checkFractionalBytes(resources.get("requests").getMapValue(unit));
        }
        checkShadowedEnvVars(container.get("env"));
    }

    private void checkFractionalByteResources(Field list) {
        checkFractionalBytes(list.getMapValue("memory"));
        checkFractionalBytes(list.getMapValue("ephemeral-storage"));
    }

    private void checkFractionalBytes(Field quantity) {
        if (quantity.isPresent() && !quantity.quantity().isWhole()) {
            warningSink.accept(quantity.path() + ": fractional byte value "
                    + Json.quote(quantity.quantity().toString()) + " is invalid, must be an integer");
        }
    }

    /** Warns about a redefined environment variable, unless the new value refers to the previous one. */
    private void checkShadowedEnvVars(Field env) {
        Set<String> seen = new HashSet<>();
        for (Field variable : env.items()) {
            String name = variable.get("name").text();
            String value = variable.get("value").text();
            String reference = "$(" + name + ")";
            if (seen.add(name)) {
                continue;
            }
            boolean hides =
                    variable.get("valueFrom").isPresent() || value.equals(reference) || !value.contains(reference);
            if (hides) {
                warningSink.accept(variable.path() + ": hides previous definition of " + Json.quote(name)
                        + ", which may be dropped when using apply");
            }
        }
    }

    private void checkPorts() {
        Map<String, List<Field>> usedPorts = new HashMap<>();
        Map<String, FieldPath> names = new HashMap<>();
        for (Field container : Containers.all(spec)) {
            for (Field port : container.get("ports").items()) {
                String key = port.get("containerPort").longValue() + "/"
                        + port.get("protocol").text();
                checkPort(port, usedPorts.getOrDefault(key, List.of()));
                usedPorts
                        .computeIfAbsent(key, each -> new java.util.ArrayList<>())
                        .add(port);
                checkPortName(port, names);
            }
        }
    }

    private void checkPort(Field port, List<Field> others) {
        String address = port.get("hostIP").text();
        long number = port.get("hostPort").longValue();
        if (!address.isEmpty() && number == 0) {
            warningSink.accept(port.path() + ": hostIP set without hostPort: {Name:"
                    + port.get("name").text() + " HostPort:0 ContainerPort:"
                    + port.get("containerPort").longValue() + " Protocol:"
                    + port.get("protocol").text() + " HostIP:" + address + "}");
        }
        for (Field other : others.subList(0, Math.min(others.size(), MAX_PORT_COMPARISONS))) {
            String otherAddress = other.get("hostIP").text();
            long otherNumber = other.get("hostPort").longValue();
            if (address.equals(otherAddress) && number == otherNumber) {
                warningSink.accept(port.path() + ": duplicate port definition with " + other.path());
            } else if (number == 0 || otherNumber == 0) {
                warningSink.accept(port.path() + ": overlapping port definition with " + other.path());
            } else if (number == otherNumber && address.isEmpty() != otherAddress.isEmpty()) {
                warningSink.accept(port.path() + ": dangerously ambiguous port definition with " + other.path());
            }
        }
    }

    private void checkPortName(Field port, Map<String, FieldPath> names) {
        String name = port.get("name").text();
        if (name.isEmpty()) {
            return;
        }
        FieldPath first = names.putIfAbsent(name, port.path());
        if (first != null) {
            warningSink.accept(port.path() + ": duplicate port name " + Json.quote(name) + " with " + first
                    + ", services and probes that select ports by name will use " + first);
        }
    }

    private void checkAffinities() {
        for (String kind : List.of("podAffinity", "podAntiAffinity")) {
            Field affinity = spec.get("affinity").get(kind);
            affinity.get(REQUIRED_DURING_SCHEDULING_FIELD).items().forEach(this::checkAffinityTerm);
            affinity.get(PREFERRED_DURING_SCHEDULING_FIELD)
                    .items()
                    .forEach(term -> checkAffinityTerm(term.get("podAffinityTerm")));
        }
    }

    private void checkAffinityTerm(Field term) {
        if (term.get("labelSelector").isAbsent()) {
            warningSink.accept(term.get("labelSelector").path() + NULL_SELECTOR_WARNING);
        }
    }

    private void checkIpAddresses() {
        for (Field server : spec.get("dnsConfig").get("nameservers").items()) {
            IpValidation.addressWarnings(server.path().toString(), server.text())
                    .forEach(warningSink);
        }
        for (Field alias : spec.get("hostAliases").items()) {
            Field address = alias.get("ip");
            IpValidation.addressWarnings(address.path().toString(), address.text())
                    .forEach(warningSink);
        }
    }
}
