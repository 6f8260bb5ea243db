package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.GoStructFormat;
import io.davit.model.error.FieldErrors;
import io.davit.model.name.Names;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Validates a pod spec, in a pod or a template, and reports errors in the same order as kube-apiserver.
 *
 * @see <a href="https://kubernetes.io/docs/reference/kubernetes-api/workload-resources/pod-v1/#PodSpec">PodSpec</a>
 */
final class PodSpecRules {

    private PodSpecRules() {}

    /**
     * @param podName empty for a template, and for a pod that has no name yet
     */
    static void validateSpec(Field spec, boolean isPod, String podName, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        if (spec.get("terminationGracePeriodSeconds").isAbsent()) {
            fieldValidator.required(spec.get("terminationGracePeriodSeconds"));
        }
        Map<String, Field> volumes = VolumeRules.validate(spec.get("volumes"), isPod, podName, fieldValidator);
        Set<String> claims = new HashSet<>();
        spec.get("resourceClaims").items().stream()
                .map(claim -> claim.get("name").text())
                .filter(name -> !name.isEmpty())
                .forEach(claims::add);
        validateResourceClaims(spec.get("resourceClaims"), fieldValidator);
        PodContext pod = new PodContext(spec, isPod, volumes, claims, fieldValidator);
        ContainerRules.validateContainers(pod);
        ContainerRules.validateInitContainers(pod);
        ContainerRules.validateEphemeralContainers(pod);
        ResourceRules.validatePodResources(spec, claims, fieldValidator);
        ContainerPortRules.validateHostNetworkPorts(spec, isPod, fieldValidator);
        PodFieldChecks.requireOneOf(spec.get("restartPolicy"), fieldValidator, "Always", "OnFailure", "Never");
        PodFieldChecks.requireOneOf(
                spec.get("dnsPolicy"), fieldValidator, "ClusterFirstWithHostNet", "ClusterFirst", "Default", "None");
        fieldValidator.validateLabels(spec.get("nodeSelector"));
        SecurityRules.validatePod(spec, fieldValidator);
        SchedulingRules.validateAffinity(spec.get("affinity"), fieldValidator);
        DnsRules.validateDns(spec, fieldValidator);
        SchedulingRules.validateReadinessGates(spec.get("readinessGates"), fieldValidator);
        SchedulingRules.validateSchedulingGates(spec.get("schedulingGates"), fieldValidator);
        SchedulingRules.validateTopologySpread(spec.get("topologySpreadConstraints"), fieldValidator);
        WindowsRules.validateHostProcess(spec, fieldValidator);
        SecurityRules.validateHostUsers(spec, fieldValidator);
        validateNamesAndActiveDeadline(spec, fieldValidator);
        validateSchedulingAndRuntimeFields(spec, fieldValidator);
    }

    private static void validateNamesAndActiveDeadline(Field spec, FieldValidator fieldValidator) {
        validateNameIfSet(spec.get("serviceAccountName"), fieldValidator);
        validateNameIfSet(spec.get("nodeName"), fieldValidator);
        Field deadline = spec.get("activeDeadlineSeconds");
        if (deadline.isPresent()) {
            PodFieldChecks.validateRange(deadline, 1, Integer.MAX_VALUE, fieldValidator);
        }
        validateDnsLabelIfSet(spec.get("hostname"), fieldValidator);
        validateDnsLabelIfSet(spec.get("subdomain"), fieldValidator);
        Field override = spec.get("hostnameOverride");
        if (override.isPresent()) {
            fieldValidator.validateString(override, Names::dns1123Subdomain);
            if (override.text().length() > Names.LABEL_MAX + 1) {
                fieldValidator.errors().tooLong(override.path(), Names.LABEL_MAX + 1);
            }
            if (spec.get("hostNetwork").isTrue()) {
                fieldValidator.forbidden(override, "may not be specified when hostNetwork is true");
            }
            if (spec.get("setHostnameAsFQDN").isTrue()) {
                fieldValidator.forbidden(override, "may not be specified when setHostnameAsFQDN is true");
            }
        }
    }

    private static void validateSchedulingAndRuntimeFields(Field spec, FieldValidator fieldValidator) {
        SchedulingRules.validateTolerations(spec.get("tolerations"), fieldValidator);
        DnsRules.validateHostAliases(spec.get("hostAliases"), fieldValidator);
        validateNameIfSet(spec.get("priorityClassName"), fieldValidator);
        if (spec.get("runtimeClassName").isPresent()) {
            fieldValidator.validateString(spec.get("runtimeClassName"), Names::dns1123Subdomain);
        }
        Field preemption = spec.get("preemptionPolicy");
        if (preemption.isPresent()) {
            PodFieldChecks.requireOneOf(preemption, fieldValidator, "PreemptLowerPriority", "Never");
        }
        ResourceRules.validateOverhead(spec.get("overhead"), fieldValidator);
        WindowsRules.validateOperatingSystem(spec, fieldValidator);
    }

    private static void validateNameIfSet(Field name, FieldValidator fieldValidator) {
        if (!name.text().isEmpty()) {
            fieldValidator.validateString(name, Names::dns1123Subdomain);
        }
    }

    private static void validateDnsLabelIfSet(Field label, FieldValidator fieldValidator) {
        if (!label.text().isEmpty()) {
            fieldValidator.validateString(label, Names::dns1123Label);
        }
    }

    private static void validateResourceClaims(Field claims, FieldValidator fieldValidator) {
        Set<String> seen = new HashSet<>();
        for (Field claim : claims.items()) {
            Field name = claim.get("name");
            if (fieldValidator.requireNonEmpty(name)) {
                if (seen.add(name.text())) {
                    fieldValidator.validateString(name, Names::dns1123Label);
                } else {
                    fieldValidator.errors().duplicate(name.path(), name.text());
                }
            }
            Field claimName = claim.get("resourceClaimName");
            Field template = claim.get("resourceClaimTemplateName");
            if (claimName.isPresent() && template.isPresent()) {
                fieldValidator
                        .errors()
                        .invalid(
                                claim.path(),
                                GoStructFormat.format("PodResourceClaim", claim.value()),
                                "at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified");
            }
            if (claimName.isAbsent() && template.isAbsent()) {
                fieldValidator
                        .errors()
                        .invalid(
                                claim.path(),
                                GoStructFormat.format("PodResourceClaim", claim.value()),
                                "must specify one of: `resourceClaimName`, `resourceClaimTemplateName`");
            }
            if (claimName.isPresent()) {
                fieldValidator.validateString(claimName, Names::dns1123Subdomain);
            }
            if (template.isPresent()) {
                fieldValidator.validateString(template, Names::dns1123Subdomain);
            }
        }
    }
}
