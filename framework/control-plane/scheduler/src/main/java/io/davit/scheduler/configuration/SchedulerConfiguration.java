package io.davit.scheduler.configuration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.model.text.YamlTabs;
import io.davit.operator.runtime.api.KubernetesJson;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A {@code KubeSchedulerConfiguration}: the profiles, extenders and backoff.
 *
 * @param initialBackoff the initial backoff of an unschedulable pod, which doubles with each attempt
 * @see <a href="https://kubernetes.io/docs/reference/scheduling/config/">Scheduler configuration</a>
 */
public record SchedulerConfiguration(
        Duration initialBackoff,
        Duration maxBackoff,
        List<ProfileSettings> profiles,
        List<ExtenderSettings> extenders) {

    private static final String API_VERSION = "kubescheduler.config.k8s.io/v1";
    private static final String KIND = "KubeSchedulerConfiguration";
    private static final int SECONDS_PER_HOUR = 3600;

    /** Returns the default configuration with a single profile. */
    public static SchedulerConfiguration defaults(String schedulerName) {
        ObjectNode file = JsonNodeFactory.instance.objectNode();
        file.put("apiVersion", API_VERSION).put("kind", KIND);
        file.putArray("profiles").addObject().put("schedulerName", schedulerName);
        return fromJson(file);
    }

    /**
     * Parses YAML or JSON.
     *
     * @throws ConfigurationException if the configuration is invalid or uses an unsupported feature
     */
    public static SchedulerConfiguration read(String yaml) {
        return fromJson(parseYaml(yaml));
    }

    private static SchedulerConfiguration fromJson(JsonNode content) {
        ConfigurationSection file = new ConfigurationSection("", content);
        if (!file.getString("kind", "").equals(KIND)
                || !file.getString("apiVersion", "").equals(API_VERSION)) {
            throw new ConfigurationException(
                    "the file must begin with apiVersion: " + API_VERSION + " and kind: " + KIND);
        }
        file.rejectUnknownFields(
                "apiVersion",
                "kind",
                "percentageOfNodesToScore",
                "podInitialBackoffSeconds",
                "podMaxBackoffSeconds",
                "profiles",
                "extenders",
                // These configure the kube-scheduler process and do not affect scheduling.
                "clientConnection",
                "delayCacheUntilActive",
                "enableContentionProfiling",
                "enableProfiling",
                "leaderElection",
                "parallelism");
        int percentage = file.getInt("percentageOfNodesToScore", 0, 0, 100);
        int first = file.getInt("podInitialBackoffSeconds", 1, 1, SECONDS_PER_HOUR);
        return new SchedulerConfiguration(
                Duration.ofSeconds(first),
                Duration.ofSeconds(file.getInt("podMaxBackoffSeconds", Math.max(10, first), first, SECONDS_PER_HOUR)),
                parseProfiles(file, percentage),
                file.sections("extenders").stream().map(ExtenderSettings::parse).toList());
    }

    private static JsonNode parseYaml(String yaml) {
        try {
            return new KubernetesJson().serialization().unmarshal(YamlTabs.toSpaces(yaml), JsonNode.class);
        } catch (RuntimeException e) {
            throw new ConfigurationException("the file is not valid YAML: " + e.getMessage());
        }
    }

    private static List<ProfileSettings> parseProfiles(ConfigurationSection file, int percentage) {
        List<ConfigurationSection> parts = file.sections("profiles");
        if (parts.isEmpty()) {
            throw file.invalidFieldError(
                    "profiles", "is required: define at least one profile, such as profiles: [{schedulerName: mine}]");
        }
        List<ProfileSettings> profiles = parts.stream()
                .map(each -> ProfileSettings.parse(each, percentage, parts.size() == 1))
                .toList();
        Set<String> names = new HashSet<>();
        for (int i = 0; i < profiles.size(); i++) {
            if (!names.add(profiles.get(i).schedulerName())) {
                throw parts.get(i)
                        .invalidFieldError(
                                "schedulerName",
                                "is already used by another profile: "
                                        + profiles.get(i).schedulerName());
            }
        }
        return profiles;
    }
}
