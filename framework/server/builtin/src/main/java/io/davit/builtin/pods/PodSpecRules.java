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
    static void check(Field spec, boolean isPod, String podName, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.into(errors);
        if (spec.get("terminationGracePeriodSeconds").isAbsent()) {
            fieldValidator.required(spec.get("terminationGracePeriodSeconds"));
        }
        Map<String, Field> volumes = VolumeRules.check(spec.get("volumes"), isPod, podName, fieldValidator);
        Set<String> claims = new HashSet<>();
        spec.get("resourceClaims").items().stream()
                .map(claim -> claim.get("name").text())
                .filter(name -> !name.isEmpty())
                .forEach(claims::add);
        claims(spec.get("resourceClaims"), fieldValidator);
        PodContext pod = new PodContext(spec, isPod, volumes, claims, fieldValidator);
        ContainerRules.containers(pod);
        ContainerRules.initContainers(pod);
        ContainerRules.ephemeralContainers(pod);
        ResourceRules.checkPod(spec, claims, fieldValidator);
        ContainerPortRules.matchHostPorts(spec, isPod, fieldValidator);
        PodFieldChecks.neededOneOf(spec.get("restartPolicy"), fieldValidator, "Always", "OnFailure", "Never");
        PodFieldChecks.neededOneOf(
                spec.get("dnsPolicy"), fieldValidator, "ClusterFirstWithHostNet", "ClusterFirst", "Default", "None");
        fieldValidator.labels(spec.get("nodeSelector"));
        SecurityRules.pod(spec, fieldValidator);
        SchedulingRules.affinity(spec.get("affinity"), fieldValidator);
        DnsRules.dns(spec, fieldValidator);
        SchedulingRules.readinessGates(spec.get("readinessGates"), fieldValidator);
        SchedulingRules.gates(spec.get("schedulingGates"), fieldValidator);
        SchedulingRules.spreading(spec.get("topologySpreadConstraints"), fieldValidator);
        WindowsRules.hostProcess(spec, fieldValidator);
        SecurityRules.ownUsers(spec, fieldValidator);
        identity(spec, fieldValidator);
        overheadAndPlatform(spec, fieldValidator);
    }

    private static void identity(Field spec, FieldValidator fieldValidator) {
        nameIfSet(spec.get("serviceAccountName"), fieldValidator);
        nameIfSet(spec.get("nodeName"), fieldValidator);
        Field deadline = spec.get("activeDeadlineSeconds");
        if (deadline.isPresent()) {
            PodFieldChecks.inRange(deadline, 1, Integer.MAX_VALUE, fieldValidator);
        }
        labelIfSet(spec.get("hostname"), fieldValidator);
        labelIfSet(spec.get("subdomain"), fieldValidator);
        Field override = spec.get("hostnameOverride");
        if (override.isPresent()) {
            fieldValidator.text(override, Names::dns1123Subdomain);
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

    private static void overheadAndPlatform(Field spec, FieldValidator fieldValidator) {
        SchedulingRules.tolerations(spec.get("tolerations"), fieldValidator);
        DnsRules.hostAliases(spec.get("hostAliases"), fieldValidator);
        nameIfSet(spec.get("priorityClassName"), fieldValidator);
        if (spec.get("runtimeClassName").isPresent()) {
            fieldValidator.text(spec.get("runtimeClassName"), Names::dns1123Subdomain);
        }
        Field preemption = spec.get("preemptionPolicy");
        if (preemption.isPresent()) {
            PodFieldChecks.neededOneOf(preemption, fieldValidator, "PreemptLowerPriority", "Never");
        }
        ResourceRules.checkOverhead(spec.get("overhead"), fieldValidator);
        WindowsRules.operatingSystem(spec, fieldValidator);
    }

    private static void nameIfSet(Field name, FieldValidator fieldValidator) {
        if (!name.text().isEmpty()) {
            fieldValidator.text(name, Names::dns1123Subdomain);
        }
    }

    private static void labelIfSet(Field label, FieldValidator fieldValidator) {
        if (!label.text().isEmpty()) {
            fieldValidator.text(label, Names::dns1123Label);
        }
    }

    private static void claims(Field claims, FieldValidator fieldValidator) {
        Set<String> seen = new HashSet<>();
        for (Field claim : claims.items()) {
            Field name = claim.get("name");
            if (fieldValidator.requireNonEmpty(name)) {
                if (seen.add(name.text())) {
                    fieldValidator.text(name, Names::dns1123Label);
                } else {
                    fieldValidator.errors().duplicate(name.path(), name.text());
                }
            }
            Field own = claim.get("resourceClaimName");
            Field template = claim.get("resourceClaimTemplateName");
            if (own.isPresent() && template.isPresent()) {
                fieldValidator
                        .errors()
                        .invalid(
                                claim.path(),
                                GoStructFormat.of("PodResourceClaim", claim.value()),
                                "at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified");
            }
            if (own.isAbsent() && template.isAbsent()) {
                fieldValidator
                        .errors()
                        .invalid(
                                claim.path(),
                                GoStructFormat.of("PodResourceClaim", claim.value()),
                                "must specify one of: `resourceClaimName`, `resourceClaimTemplateName`");
            }
            if (own.isPresent()) {
                fieldValidator.text(own, Names::dns1123Subdomain);
            }
            if (template.isPresent()) {
                fieldValidator.text(template, Names::dns1123Subdomain);
            }
        }
    }
}
