package io.davit.admission.verdict;

import io.davit.admission.builtin.AdmissionTarget;
import io.davit.model.meta.Meta;
import io.davit.policy.MatchConstraints;
import io.davit.policy.ResourceRule;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** A subresource that can change what a validating policy checks on its resource. */
public enum SubresourceBypass {
    SCALE("reads spec.replicas", "kubectl scale"),
    EPHEMERALCONTAINERS("checks containers", "kubectl debug"),
    RESIZE("reads the resources of containers", "resizing a pod"),
    BINDING("reads spec.nodeName", "a Binding"),
    EVICTION("checks deletions", "kubectl drain"),
    STATUS("reads the status", "a status update"),
    APPROVAL("reads the conditions", "kubectl certificate approve"),
    FINALIZE("reads finalizers", "finalizing a namespace");

    private final String cause;
    private final String action;

    SubresourceBypass(String cause, String action) {
        this.cause = cause;
        this.action = action;
    }

    /** Returns a warning for each such subresource among the targets that the policy does not match. */
    public static List<String> findWarnings(ObjectNode policy, List<AdmissionTarget> targets) {
        if (!policy.path("spec").has("validations")) {
            return List.of();
        }
        List<ResourceRule> rules =
                MatchConstraints.of(policy.at("/spec/matchConstraints")).rules();
        ExpressionText text = ExpressionText.of(policy);
        List<String> warnings = new ArrayList<>();
        for (SubresourceBypass bypass : values()) {
            List<AdmissionTarget> missed = targets.stream()
                    .filter(each -> bypass.isMissed(each, rules))
                    .toList();
            if (!missed.isEmpty() && bypass.affects(text)) {
                warnings.add("the policy %s %s but does not match %s of %s, so %s bypasses it"
                        .formatted(
                                Meta.of(policy).name(),
                                bypass.cause,
                                String.join(
                                        " or ", new TreeSet<>(missed.getFirst().operations())),
                                missed.stream()
                                        .map(AdmissionTarget::name)
                                        .distinct()
                                        .sorted()
                                        .collect(Collectors.joining(" and ")),
                                bypass.action));
            }
        }
        return warnings;
    }

    private boolean isMissed(AdmissionTarget target, List<ResourceRule> rules) {
        return target.subresource().equalsIgnoreCase(name())
                && rules.stream().noneMatch(target::isMatchedBy)
                && (this == EVICTION ? Stream.of("DELETE") : Stream.of("CREATE", "UPDATE"))
                        .anyMatch(operation ->
                                rules.stream().anyMatch(rule -> target.isParentMatchedBy(rule, operation)));
    }

    private boolean affects(ExpressionText policy) {
        return switch (this) {
            case SCALE -> policy.selectsAny("replicas");
            case EPHEMERALCONTAINERS ->
                policy.selectsAny("ephemeralContainers")
                        || (policy.selectsAny("containers")
                                && policy.selectsAny(
                                        "args",
                                        "command",
                                        "env",
                                        "envFrom",
                                        "image",
                                        "imagePullPolicy",
                                        "securityContext",
                                        "volumeMounts"));
            case RESIZE -> policy.selectsAny("resources", "resizePolicy");
            case BINDING -> policy.selectsAny("nodeName");
            case EVICTION -> true;
            case STATUS -> policy.selectsAny("status");
            case APPROVAL -> policy.selectsAny("conditions");
            case FINALIZE -> policy.selectsAny("finalizers");
        };
    }
}
