package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.GoStructFormat;
import io.davit.builtin.rules.IpValidation;
import io.davit.model.error.FieldPath;
import io.davit.model.name.Labels;
import io.davit.model.name.Names;
import java.util.List;
import java.util.Set;

/** Validates the pod status that a kubelet reports. */
final class PodStatusRules {

    private static final Set<String> SYSTEM_CONDITION_TYPES = Set.of("PodScheduled", "Ready", "Initialized");
    private static final String ONE_IP_PER_FAMILY_MESSAGE = "may specify no more than one IP for each IP family";

    private PodStatusRules() {}

    static void validateStatusUpdate(Field pod, Field old, FieldValidator fieldValidator) {
        Field status = pod.get("status");
        Field oldStatus = old.get("status");
        Field spec = pod.get("spec");
        validateConditions(status.get("conditions"), fieldValidator);
        if (!spec.get("nodeName").text().equals(old.get("spec").get("nodeName").text())) {
            fieldValidator.forbidden(status.get("nodeName"), "may not be changed directly");
        }
        validateNominatedNode(status.get("nominatedNodeName"), oldStatus, old.get("spec"), fieldValidator);
        validateObservedGeneration(status.get("observedGeneration"), fieldValidator);
        if (!status.get("qosClass").text().equals(oldStatus.get("qosClass").text())) {
            fieldValidator.reportInvalidString(status.get("qosClass"), "field is immutable");
        }
        ContainerStatusRules.validateStateTransitions(status, oldStatus, old.get("spec"), fieldValidator);
        PodResourceClaimStatusRules.validateResourceClaimStatuses(
                status.get("resourceClaimStatuses"), spec.get("resourceClaims"), fieldValidator);
        PodResourceClaimStatusRules.validateExtendedResourceClaim(
                status.get("extendedResourceClaimStatus"), spec, fieldValidator);
        validateAddresses(status.get("podIPs"), "PodIP", oldStatus.get("podIPs"), fieldValidator);
        validateHostAddresses(status, oldStatus, fieldValidator);
        ContainerStatusRules.validateUsers(status, spec.get("os").get("name").text(), fieldValidator);
        ContainerStatusRules.validateAllocatedResourcesStatus(status, spec, fieldValidator);
    }

    private static void validateNominatedNode(
            Field node, Field oldStatus, Field oldSpec, FieldValidator fieldValidator) {
        if (node.text().isEmpty()
                || node.text().equals(oldStatus.get("nominatedNodeName").text())) {
            return;
        }
        fieldValidator.validateString(node, Names::dns1123Subdomain);
        if (!oldSpec.get("nodeName").text().isEmpty()) {
            fieldValidator.forbidden(node, "may not be set on pods that are already bound to a node");
        }
    }

    private static void validateConditions(Field conditions, FieldValidator fieldValidator) {
        for (Field condition : conditions.items()) {
            validateObservedGeneration(condition.get("observedGeneration"), fieldValidator);
            String type = condition.get("type").text();
            if (!SYSTEM_CONDITION_TYPES.contains(type)) {
                FieldPath path = condition.path().child("Type");
                Labels.key(type).forEach(problem -> fieldValidator.errors().invalid(path, type, problem));
            }
        }
    }

    /** Validates IP addresses, tolerating invalid ones that were already stored. */
    private static void validateAddresses(Field addresses, String type, Field before, FieldValidator fieldValidator) {
        List<String> previous =
                before.items().stream().map(each -> each.get("ip").text()).toList();
        for (Field address : addresses.items()) {
            String text = address.get("ip").text();
            if (!previous.contains(text)) {
                IpValidation.validateAddress(text)
                        .forEach(problem -> fieldValidator.errors().invalid(address.path(), text, problem));
            }
        }
        validateOneIpPerFamily(addresses, type, fieldValidator);
    }

    private static void validateHostAddresses(Field status, Field oldStatus, FieldValidator fieldValidator) {
        Field addresses = status.get("hostIPs");
        if (addresses.size() == 0) {
            return;
        }
        Field first = addresses.items().get(0).get("ip");
        if (!first.text().equals(status.get("hostIP").text())) {
            fieldValidator.reportInvalidString(first, "must be equal to `hostIP`");
        }
        validateAddresses(addresses, "HostIP", oldStatus.get("hostIPs"), fieldValidator);
    }

    private static void validateOneIpPerFamily(Field addresses, String type, FieldValidator fieldValidator) {
        if (addresses.size() < 2) {
            return;
        }
        List<String> ips = addresses.items().stream()
                .map(address -> address.get("ip").text())
                .toList();
        if (!IpValidation.isDualStack(ips) || ips.size() > 2) {
            fieldValidator
                    .errors()
                    .invalid(
                            addresses.path(),
                            GoStructFormat.formatAll(type, addresses.value()),
                            ONE_IP_PER_FAMILY_MESSAGE);
        }
    }

    private static void validateObservedGeneration(Field generation, FieldValidator fieldValidator) {
        if (generation.longValue() < 0) {
            fieldValidator.invalid(generation, "must be a non-negative integer");
        }
    }
}
