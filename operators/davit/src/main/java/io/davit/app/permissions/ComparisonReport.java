package io.davit.app.permissions;

import io.davit.app.permissions.PermissionDiff.MissingPermission;
import io.davit.model.json.Json;
import io.davit.rbac.Rule;
import io.davit.rbac.usage.UnusedRight;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Renders a comparison as text or JSON. */
record ComparisonReport(ServiceAccount account, PermissionDiff permissionDiff, long malformedLineCount) {

    /** Renders the report as text. Rules use RBAC syntax so that they can be pasted into a role. */
    String toText() {
        List<String> lines = new ArrayList<>();
        lines.add("%s made %,d requests from %s to %s"
                .formatted(
                        account,
                        permissionDiff.requestCount(),
                        permissionDiff.firstTimestamp(),
                        permissionDiff.lastTimestamp()));
        if (malformedLineCount > 0) {
            lines.add("Skipped %,d log lines that are not valid JSON".formatted(malformedLineCount));
        }
        lines.add("");
        if (permissionDiff.missingPermissions().isEmpty()) {
            lines.add("No permissions are missing.");
        } else {
            lines.add("Missing permissions: add these rules to allow the logged requests");
            permissionDiff
                    .missingPermissions()
                    .forEach((rule, missing) ->
                            lines.add("- " + toFlowYaml(rule) + "  # " + formatOccurrences(missing)));
        }
        lines.add("");
        List<UnusedRight> unused = permissionDiff.unusedPermissions();
        if (unused.isEmpty()) {
            lines.add("All permissions were used.");
        } else {
            lines.add("Unused permissions: no request needed these");
            unused.forEach(each -> lines.add("%s %s: %s"
                    .formatted(
                            String.join(", ", each.verbs()),
                            formatResource(each),
                            each.held().source())));
        }
        return String.join("\n", lines) + "\n";
    }

    private static String formatOccurrences(MissingPermission missing) {
        String location = missing.namespaces().stream()
                .map(each -> each.isEmpty() ? "the cluster" : each)
                .collect(Collectors.joining(", "));
        long max = Math.max(1, missing.requestCount());
        String count = missing.rejectedCount() == 0
                ? "allowed %,d times".formatted(max)
                : missing.rejectedCount() == max
                        ? "denied %,d times".formatted(max)
                        : "denied %,d of %,d times".formatted(missing.rejectedCount(), max);
        return location.isEmpty() ? count : count + " in " + location;
    }

    private static String formatResource(UnusedRight unused) {
        return unused.resource() + (unused.group().isEmpty() ? "" : " of " + unused.group());
    }

    private static String toFlowYaml(Rule rule) {
        return rule.paths().isEmpty()
                ? "{apiGroups: %s, resources: %s, verbs: %s}"
                        .formatted(formatList(rule.groups()), formatList(rule.resources()), formatList(rule.verbs()))
                : "{nonResourceURLs: %s, verbs: %s}".formatted(formatList(rule.paths()), formatList(rule.verbs()));
    }

    private static String formatList(List<String> values) {
        return values.stream()
                .map(text -> text.matches("[a-z][-a-z0-9./]*") ? text : "'" + text.replace("'", "''") + "'")
                .collect(Collectors.joining(", ", "[", "]"));
    }

    ObjectNode toJson() {
        ObjectNode report = Json.object()
                .put("account", account.toString())
                .put("requests", permissionDiff.requestCount())
                .put("from", permissionDiff.firstTimestamp())
                .put("to", permissionDiff.lastTimestamp())
                .put("damagedLines", malformedLineCount);
        ArrayNode missing = report.putArray("missing");
        for (Map.Entry<Rule, MissingPermission> each :
                permissionDiff.missingPermissions().entrySet()) {
            ObjectNode entry = ruleToJson(each.getKey());
            entry.put("requests", each.getValue().requestCount())
                    .put("refused", each.getValue().rejectedCount());
            each.getValue().namespaces().forEach(entry.putArray("namespaces")::add);
            missing.add(entry);
        }
        ArrayNode unused = report.putArray("unused");
        for (UnusedRight each : permissionDiff.unusedPermissions()) {
            boolean isPath = each.held().rule().resources().isEmpty();
            List<String> key = List.of(each.resource());
            unused.add(ruleToJson(new Rule(
                            each.verbs(),
                            isPath ? List.of() : List.of(each.group()),
                            isPath ? List.of() : key,
                            each.held().rule().names(),
                            isPath ? key : List.of()))
                    .put("source", each.held().source()));
        }
        return report;
    }

    private static ObjectNode ruleToJson(Rule rule) {
        ObjectNode node = Json.object();
        putIfNotEmpty(node, "apiGroups", rule.groups());
        putIfNotEmpty(node, "resources", rule.resources());
        putIfNotEmpty(node, "resourceNames", rule.names());
        putIfNotEmpty(node, "nonResourceURLs", rule.paths());
        putIfNotEmpty(node, "verbs", rule.verbs());
        return node;
    }

    private static void putIfNotEmpty(ObjectNode node, String name, List<String> values) {
        if (!values.isEmpty()) {
            values.forEach(node.putArray(name)::add);
        }
    }
}
