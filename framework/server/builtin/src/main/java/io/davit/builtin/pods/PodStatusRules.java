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

    private static final Set<String> SYSTEM_CONDITIONS = Set.of("PodScheduled", "Ready", "Initialized");
    private static final String ONE_EACH = "may specify no more than one IP for each IP family";

    private PodStatusRules() {}

    static void check(Field pod, Field old, FieldValidator fieldValidator) {
        Field status = pod.get("status");
        Field oldStatus = old.get("status");
        Field spec = pod.get("spec");
        conditions(status.get("conditions"), fieldValidator);
        if (!spec.get("nodeName").text().equals(old.get("spec").get("nodeName").text())) {
            fieldValidator.forbidden(status.get("nodeName"), "may not be changed directly");
        }
        nominated(status.get("nominatedNodeName"), oldStatus, old.get("spec"), fieldValidator);
        generation(status.get("observedGeneration"), fieldValidator);
        if (!status.get("qosClass").text().equals(oldStatus.get("qosClass").text())) {
            fieldValidator.invalidText(status.get("qosClass"), "field is immutable");
        }
        ContainerStatusRules.restarts(status, oldStatus, old.get("spec"), fieldValidator);
        PodResourceClaimStatusRules.claims(
                status.get("resourceClaimStatuses"), spec.get("resourceClaims"), fieldValidator);
        PodResourceClaimStatusRules.extended(status.get("extendedResourceClaimStatus"), spec, fieldValidator);
        addresses(status.get("podIPs"), "PodIP", oldStatus.get("podIPs"), fieldValidator);
        hostAddresses(status, oldStatus, fieldValidator);
        ContainerStatusRules.users(status, spec.get("os").get("name").text(), fieldValidator);
        ContainerStatusRules.resources(status, spec, fieldValidator);
    }

    private static void nominated(Field node, Field oldStatus, Field oldSpec, FieldValidator fieldValidator) {
        if (node.text().isEmpty()
                || node.text().equals(oldStatus.get("nominatedNodeName").text())) {
            return;
        }
        fieldValidator.text(node, Names::dns1123Subdomain);
        if (!oldSpec.get("nodeName").text().isEmpty()) {
            fieldValidator.forbidden(node, "may not be set on pods that are already bound to a node");
        }
    }

    private static void conditions(Field conditions, FieldValidator fieldValidator) {
        for (Field condition : conditions.items()) {
            generation(condition.get("observedGeneration"), fieldValidator);
            String type = condition.get("type").text();
            if (!SYSTEM_CONDITIONS.contains(type)) {
                FieldPath place = condition.path().child("Type");
                Labels.key(type).forEach(wrong -> fieldValidator.errors().invalid(place, type, wrong));
            }
        }
    }

    /** Validates IP addresses, tolerating invalid ones that were already stored. */
    private static void addresses(Field addresses, String type, Field before, FieldValidator fieldValidator) {
        List<String> known =
                before.items().stream().map(each -> each.get("ip").text()).toList();
        for (Field address : addresses.items()) {
            String text = address.get("ip").text();
            if (!known.contains(text)) {
                IpValidation.address(text)
                        .forEach(wrong -> fieldValidator.errors().invalid(address.path(), text, wrong));
            }
        }
        oneOfEachFamily(addresses, type, fieldValidator);
    }

    private static void hostAddresses(Field status, Field oldStatus, FieldValidator fieldValidator) {
        Field addresses = status.get("hostIPs");
        if (addresses.size() == 0) {
            return;
        }
        Field first = addresses.items().get(0).get("ip");
        if (!first.text().equals(status.get("hostIP").text())) {
            fieldValidator.invalidText(first, "must be equal to `hostIP`");
        }
        addresses(addresses, "HostIP", oldStatus.get("hostIPs"), fieldValidator);
    }

    private static void oneOfEachFamily(Field addresses, String type, FieldValidator fieldValidator) {
        if (addresses.size() < 2) {
            return;
        }
        List<String> texts = addresses.items().stream()
                .map(address -> address.get("ip").text())
                .toList();
        if (!IpValidation.bothFamilies(texts) || texts.size() > 2) {
            fieldValidator.errors().invalid(addresses.path(), GoStructFormat.listOf(type, addresses.value()), ONE_EACH);
        }
    }

    private static void generation(Field generation, FieldValidator fieldValidator) {
        if (generation.number() < 0) {
            fieldValidator.invalid(generation, "must be a non-negative integer");
        }
    }
}
