package io.davit.admission.migration;

import io.davit.admission.library.BuiltInPolicies;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.verdict.Action;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Translates {@code validate.podSecurity} into the validations of the built-in Pod Security Standards.
 *
 * @see <a href="https://kyverno.io/docs/policy-types/cluster-policy/validate/#pod-security">Pod Security</a>
 */
final class PodSecurityRuleTranslator {

    private static final String CONTAINERS_EXPR = "variables.containers";
    private static final Map<String, Control> CONTROLS_BY_NAME = Map.ofEntries(
            Map.entry("Host Namespaces", new Control("hostNetwork", true, false)),
            Map.entry("HostPath Volumes", new Control("hostPath", true, false)),
            Map.entry("Volume Types", new Control("downwardAPI", true, false)),
            Map.entry("Sysctls", new Control("sysctls", true, false)),
            Map.entry("Capabilities", new Control("capabilities", false, true)),
            Map.entry("Host Ports", new Control("hostPort", false, true)),
            Map.entry("Privileged Containers", new Control("privileged", false, true)),
            Map.entry("Privilege Escalation", new Control("allowPrivilegeEscalation", false, true)),
            Map.entry("/proc Mount Type", new Control("procMount", false, true)),
            Map.entry("HostProcess", new Control("hostProcess", true, true)),
            Map.entry("SELinux", new Control("seLinuxOptions", true, true)),
            Map.entry("Seccomp", new Control("seccompProfile", true, true)),
            Map.entry("Running as Non-root", new Control("runAsNonRoot", true, true)),
            Map.entry("Running as Non-root user", new Control("runAsUser", true, true)));

    /** @param field occurs in the validations of this control only */
    private record Control(String field, boolean appliesToPod, boolean appliesToContainers) {}

    private PodSecurityRuleTranslator() {}

    static void translate(JsonNode rule, PolicyDraft draft) {
        Fields.rejectUnknownFields(rule, "podSecurity", "level", "version", "exclude");
        String level = rule.path("level").asString("");
        String version = rule.path("version").asString("latest");
        if (!level.matches("baseline|restricted") || !version.matches("latest|v1\\.(2[5-9]|[3-9]\\d)")) {
            throw new NotConvertibleException(
                    "podSecurity needs the level baseline or restricted, and the version latest, v1.25 or later");
        }
        List<Manifest> standard = BuiltInPolicies.manifestsFor(
                Map.of("pod-security-" + level, Action.Deny),
                version.equals("latest") ? Map.of() : Map.of(BuiltInPolicies.POD_SECURITY_VERSION, version));
        draft.copyToSpec(standard.getFirst().object().path("spec"), "variables", "validations");
        Fields.list(rule, "exclude").stream()
                .collect(Collectors.groupingBy(each -> each.path("controlName").asString("")))
                .forEach((name, exclusions) ->
                        applyExclusions(name, exclusions, draft.spec().withArrayProperty("validations")));
    }

    /** An exclusion with images is for the fields of containers, and one without them for the fields of the pod. */
    private static void applyExclusions(String name, List<JsonNode> exclusions, ArrayNode validations) {
        exclusions.forEach(each -> Fields.rejectUnknownFields(each, "podSecurity.exclude", "controlName", "images"));
        List<String> images = exclusions.stream()
                .flatMap(each -> Fields.strings(each, "images").stream())
                .toList();
        boolean podLevel = exclusions.stream().anyMatch(each -> !Fields.isSet(each.path("images")));
        Control control = CONTROLS_BY_NAME.get(name);
        if (control == null
                || control.appliesToPod != podLevel
                || (podLevel && control.appliesToContainers && !images.contains("*"))) {
            throw new NotConvertibleException("this exclusion of the control '" + name + "' is not supported");
        }
        Predicate<JsonNode> checksControl =
                each -> CelSyntax.mentionsField(each.path("expression").asString(""), control.field);
        if (podLevel || images.contains("*")) {
            validations.removeIf(checksControl);
            return;
        }
        String others = CONTAINERS_EXPR + ".filter(container, "
                + Cel.not(Wildcards.matchesAnyExpr("container.image", images)) + ")";
        for (JsonNode each : validations) {
            if (checksControl.test(each) && each instanceof ObjectNode validation) {
                Stream.of("expression", "messageExpression")
                        .forEach(field -> validation.put(
                                field, validation.path(field).asString("").replace(CONTAINERS_EXPR, others)));
            }
        }
    }
}
