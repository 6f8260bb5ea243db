package io.davit.apiserver.admission;

import io.davit.model.configuration.Section;
import io.davit.model.json.Json;
import io.davit.registry.admission.PodNodeSelector;
import io.davit.registry.admission.PodTolerationRestriction;
import io.davit.registry.admission.podsecurity.NamespacePolicy;
import io.davit.registry.admission.podsecurity.PodSecuritySettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Parses the configuration of the admission plugins for pods. */
final class PodPluginConfigReader {

    private static final String POD_SECURITY_GROUP = "pod-security.admission.config.k8s.io/";
    private static final String CLUSTER_DEFAULT_KEY = "clusterDefaultNodeSelector";

    private PodPluginConfigReader() {}

    /** The defaults have the same meaning as the corresponding namespace labels. */
    static PodSecuritySettings readPodSecurity(Section configuration) {
        configuration.requireKind(
                "PodSecurityConfiguration",
                POD_SECURITY_GROUP + "v1",
                POD_SECURITY_GROUP + "v1beta1",
                POD_SECURITY_GROUP + "v1alpha1");
        Section defaults = configuration.section("defaults");
        Map<String, String> labels = new HashMap<>();
        for (String mode : List.of("enforce", "audit", "warn")) {
            labels.put(NamespacePolicy.LABEL_PREFIX + mode, readPodSecurityDefault(defaults, mode, "privileged"));
            labels.put(
                    NamespacePolicy.LABEL_PREFIX + mode + "-version",
                    readPodSecurityDefault(defaults, mode + "-version", "latest"));
        }
        defaults.end();
        Section exemptions = configuration.section("exemptions");
        PodSecuritySettings settings = new PodSecuritySettings(
                NamespacePolicy.of(labels),
                Set.copyOf(exemptions.texts("usernames")),
                Set.copyOf(exemptions.texts("namespaces")),
                Set.copyOf(exemptions.texts("runtimeClasses")));
        exemptions.end();
        configuration.end();
        return settings;
    }

    private static String readPodSecurityDefault(Section defaults, String name, String defaultValue) {
        String configured = defaults.text(name);
        if (configured.isEmpty()) {
            return defaultValue;
        }
        boolean invalid = !NamespacePolicy.of(Map.of(NamespacePolicy.LABEL_PREFIX + name, configured))
                .errors()
                .isEmpty();
        if (invalid) {
            defaults.errors()
                    .invalid(
                            defaults.at(name),
                            configured,
                            name.endsWith("-version")
                                    ? "must be \"latest\" or \"v1.x\""
                                    : "must be one of privileged, baseline, restricted");
        }
        return invalid ? defaultValue : configured;
    }

    static PodNodeSelector.Settings readNodeSelectors(Section configuration) {
        String name = "podNodeSelectorPluginConfig";
        Map<String, Map<String, String>> allowed = new HashMap<>();
        configuration.textsByName(name).forEach((namespace, text) -> {
            Map<String, String> labels = PodNodeSelector.parseLabels(text);
            if (labels == null) {
                configuration
                        .errors()
                        .invalid(configuration.at(name).child(namespace), text, "must have the form a=b,c=d");
            } else {
                allowed.put(namespace, labels);
            }
        });
        configuration.end();
        Map<String, String> defaultValue = allowed.remove(CLUSTER_DEFAULT_KEY);
        return new PodNodeSelector.Settings(defaultValue == null ? Map.of() : defaultValue, allowed);
    }

    static PodTolerationRestriction.Settings readTolerations(Section configuration) {
        configuration.requireKind("Configuration", "podtolerationrestriction.admission.k8s.io/v1alpha1");
        PodTolerationRestriction.Settings settings = new PodTolerationRestriction.Settings(
                readTolerations(configuration, "default"), readTolerations(configuration, "whitelist"));
        configuration.end();
        return settings;
    }

    private static ArrayNode readTolerations(Section configuration, String name) {
        ArrayNode tolerations = Json.array();
        for (Section each : configuration.sections(name)) {
            ObjectNode toleration = tolerations.addObject();
            for (String field : List.of("key", "operator", "value", "effect")) {
                if (each.has(field)) {
                    toleration.put(field, each.text(field));
                }
            }
            if (each.has("tolerationSeconds")) {
                toleration.put("tolerationSeconds", each.number("tolerationSeconds", 0));
            }
            each.end();
        }
        return tolerations;
    }
}
