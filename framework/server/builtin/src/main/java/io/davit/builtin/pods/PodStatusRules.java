package io.davit.builtin.pods;

import io.davit.builtin.rules.Addresses;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.Rules;
import io.davit.builtin.rules.Shown;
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

    static void check(Field pod, Field old, Rules rules) {
        Field status = pod.get("status");
        Field oldStatus = old.get("status");
        Field spec = pod.get("spec");
        conditions(status.get("conditions"), rules);
        if (!spec.get("nodeName").text().equals(old.get("spec").get("nodeName").text())) {
            rules.forbidden(status.get("nodeName"), "may not be changed directly");
        }
        nominated(status.get("nominatedNodeName"), oldStatus, old.get("spec"), rules);
        generation(status.get("observedGeneration"), rules);
        if (!status.get("qosClass").text().equals(oldStatus.get("qosClass").text())) {
            rules.invalidText(status.get("qosClass"), "field is immutable");
        }
        ContainerStatusRules.restarts(status, oldStatus, old.get("spec"), rules);
        ClaimStatusRules.claims(status.get("resourceClaimStatuses"), spec.get("resourceClaims"), rules);
        ClaimStatusRules.extended(status.get("extendedResourceClaimStatus"), spec, rules);
        addresses(status.get("podIPs"), "PodIP", oldStatus.get("podIPs"), rules);
        hostAddresses(status, oldStatus, rules);
        ContainerStatusRules.users(status, spec.get("os").get("name").text(), rules);
        ContainerStatusRules.resources(status, spec, rules);
    }

    private static void nominated(Field node, Field oldStatus, Field oldSpec, Rules rules) {
        if (node.text().isEmpty()
                || node.text().equals(oldStatus.get("nominatedNodeName").text())) {
            return;
        }
        rules.text(node, Names::dns1123Subdomain);
        if (!oldSpec.get("nodeName").text().isEmpty()) {
            rules.forbidden(node, "may not be set on pods that are already bound to a node");
        }
    }

    private static void conditions(Field conditions, Rules rules) {
        for (Field condition : conditions.items()) {
            generation(condition.get("observedGeneration"), rules);
            String type = condition.get("type").text();
            if (!SYSTEM_CONDITIONS.contains(type)) {
                FieldPath place = condition.path().child("Type");
                Labels.key(type).forEach(wrong -> rules.errors().invalid(place, type, wrong));
            }
        }
    }

    /** Validates IP addresses, tolerating invalid ones that were already stored. */
    private static void addresses(Field addresses, String type, Field before, Rules rules) {
        List<String> known =
                before.items().stream().map(each -> each.get("ip").text()).toList();
        for (Field address : addresses.items()) {
            String text = address.get("ip").text();
            if (!known.contains(text)) {
                Addresses.address(text).forEach(wrong -> rules.errors().invalid(address.path(), text, wrong));
            }
        }
        oneOfEachFamily(addresses, type, rules);
    }

    private static void hostAddresses(Field status, Field oldStatus, Rules rules) {
        Field addresses = status.get("hostIPs");
        if (addresses.size() == 0) {
            return;
        }
        Field first = addresses.items().get(0).get("ip");
        if (!first.text().equals(status.get("hostIP").text())) {
            rules.invalidText(first, "must be equal to `hostIP`");
        }
        addresses(addresses, "HostIP", oldStatus.get("hostIPs"), rules);
    }

    private static void oneOfEachFamily(Field addresses, String type, Rules rules) {
        if (addresses.size() < 2) {
            return;
        }
        List<String> texts = addresses.items().stream()
                .map(address -> address.get("ip").text())
                .toList();
        if (!Addresses.bothFamilies(texts) || texts.size() > 2) {
            rules.errors().invalid(addresses.path(), Shown.listOf(type, addresses.value()), ONE_EACH);
        }
    }

    private static void generation(Field generation, Rules rules) {
        if (generation.number() < 0) {
            rules.invalid(generation, "must be a non-negative integer");
        }
    }
}
