package io.davit.apiserver.admission;

import io.davit.model.GroupResource;
import io.davit.model.configuration.Section;
import io.davit.model.json.Json;
import io.davit.registry.admission.events.EventLimit;
import io.davit.registry.admission.quota.LimitedResource;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Parses the configuration of EventRateLimit and ResourceQuota. */
final class LimitPluginConfigReader {

    private static final String[] SCOPE_SELECTOR_OPERATORS = {"In", "NotIn", "Exists", "DoesNotExist"};

    private static final long DEFAULT_CACHE_SIZE = 4096;

    private LimitPluginConfigReader() {}

    static List<EventLimit> readEventLimits(Section configuration) {
        configuration.requireKind("Configuration", "eventratelimit.admission.k8s.io/v1alpha1");
        List<EventLimit> limits = new ArrayList<>();
        for (Section each : configuration.sections("limits")) {
            EventLimit.Type type = each.requiredChoice("type", EventLimit.Type.values());
            int perSecond = readPositiveInt(each, "qps", 0);
            int burst = readPositiveInt(each, "burst", 0);
            int cacheSize = readPositiveInt(each, "cacheSize", DEFAULT_CACHE_SIZE);
            each.end();
            if (type != null) {
                limits.add(new EventLimit(type, perSecond, burst, cacheSize));
            }
        }
        configuration.end();
        if (limits.isEmpty()) {
            configuration.errors().required(configuration.at("limits"), "at least one limit is required");
        }
        return limits;
    }

    private static int readPositiveInt(Section limit, String name, long defaultValue) {
        long number = limit.number(name, defaultValue);
        if (number < 1 || number > Integer.MAX_VALUE) {
            limit.errors().invalid(limit.at(name), number, "must be positive and at most " + Integer.MAX_VALUE);
            return 1;
        }
        return (int) number;
    }

    static List<LimitedResource> readLimitedResources(Section configuration) {
        if (configuration.text("kind").equals("Configuration")) {
            configuration.requireKind(
                    "Configuration",
                    "resourcequota.admission.k8s.io/v1",
                    "resourcequota.admission.k8s.io/v1beta1",
                    "resourcequota.admission.k8s.io/v1alpha1");
        } else {
            configuration.requireKind("ResourceQuotaConfiguration", "apiserver.config.k8s.io/v1");
        }
        List<LimitedResource> limited = new ArrayList<>();
        for (Section each : configuration.sections("limitedResources")) {
            limited.add(new LimitedResource(
                    new GroupResource(each.text("apiGroup"), each.requiredText("resource")),
                    each.texts("matchContains"),
                    each.sections("matchScopes").stream()
                            .map(LimitPluginConfigReader::readScope)
                            .toList()));
            each.end();
        }
        configuration.end();
        return limited;
    }

    private static JsonNode readScope(Section section) {
        ObjectNode scope = Json.object().put("scopeName", section.requiredText("scopeName"));
        String operator = section.requiredChoice("operator", SCOPE_SELECTOR_OPERATORS);
        scope.put("operator", operator == null ? "" : operator);
        section.texts("values").forEach(scope.putArray("values")::add);
        section.end();
        return scope;
    }
}
