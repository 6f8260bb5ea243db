package io.davit.admin.audit;

import io.davit.model.image.ImageReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Checks for security. */
final class SecurityChecks {

    /** The oldest Kubernetes minor release that still receives patches, as of 1.36. */
    private static final ComponentVersion OLDEST_SUPPORTED_VERSION = new ComponentVersion(1, 34, 0);

    private static final String POD_SECURITY_ENFORCE_LABEL = "pod-security.kubernetes.io/enforce";

    static final List<Check> CHECKS = List.of(
            new Check("least-privilege", "RBAC with least privilege", LeastPrivilegeCheck::check),
            new Check("network-policies", "Network policies between pods", SecurityChecks::checkNetworkPolicies),
            new Check("security-contexts", "Security contexts of pods", SecurityChecks::checkSecurityContexts),
            new Check("audit-log", "Centrally stored audit log", SecurityChecks::checkAuditLog),
            new Check("updates", "Regular updates of cluster and images", SecurityChecks::checkUpdates),
            new Check("admission-control", "Image scans and admission control", SecurityChecks::checkAdmissionControl));

    private SecurityChecks() {}

    private static Outcome checkNetworkPolicies(Cluster cluster) {
        Map<String, List<ClusterObject>> policies = cluster.listAll(AuditedResource.NETWORK_POLICIES)
                .filter(policy -> ClusterObject.containsAny(policy.at("/spec/policyTypes"), "Ingress"))
                .collect(Collectors.groupingBy(ClusterObject::namespace));
        return Outcome.of(
                Workload.listAudited(cluster)
                        .filter(each -> policies.getOrDefault(each.object().namespace(), List.of()).stream()
                                .noneMatch(policy -> each.isSelectedBy(policy, "/spec/podSelector")))
                        .map(each -> each.object()
                                .createFinding(
                                        "no NetworkPolicy restricts ingress to its pods",
                                        "kubectl get networkpolicies"
                                                + each.object().namespaceFlag())),
                "every workload has an ingress NetworkPolicy");
    }

    private static Outcome checkSecurityContexts(Cluster cluster) {
        return Outcome.of(
                Workload.listAudited(cluster)
                        .flatMap(each -> each.containerFindings(
                                container -> findSecurityRisks(each.podSpec(), container.path("securityContext")),
                                _ -> each.object().kubectlCommand("edit"))),
                "no container is privileged, can run as root or uses host namespaces");
    }

    private static List<String> findSecurityRisks(JsonNode pod, JsonNode context) {
        List<String> risks = new ArrayList<>();
        if (context.path("privileged").asBoolean(false)) {
            risks.add("is privileged");
        }
        long user = context.path("runAsUser")
                .asLong(pod.at("/securityContext/runAsUser").asLong(0));
        if (user == 0
                && !context.path("runAsNonRoot")
                        .asBoolean(pod.at("/securityContext/runAsNonRoot").asBoolean(false))) {
            risks.add("may run as root (set runAsNonRoot: true)");
        }
        if (context.path("allowPrivilegeEscalation").asBoolean(true)
                && !pod.at("/os/name").asString("").equals("windows")) {
            risks.add("allows privilege escalation (set allowPrivilegeEscalation: false)");
        }
        Stream.of("hostNetwork", "hostPID", "hostIPC")
                .filter(field -> pod.path(field).asBoolean(false))
                .forEach(field -> risks.add("uses " + field));
        return risks;
    }

    private static Outcome checkAuditLog(Cluster cluster) {
        List<ClusterObject> servers = ControlPlane.componentPods(cluster, "kube-apiserver");
        Predicate<ClusterObject> sends = pod ->
                ControlPlane.flagValue(pod, "--audit-webhook-config-file").isPresent();
        Predicate<ClusterObject> writes = pod -> ControlPlane.flagValue(pod, "--audit-policy-file")
                        .isPresent()
                && (sends.test(pod)
                        || ControlPlane.flagValue(pod, "--audit-log-path").isPresent());
        return Outcome.of(
                servers.stream()
                        .filter(writes.negate())
                        .map(pod -> pod.createFinding(
                                "writes no audit log; set --audit-policy-file, and --audit-log-path or --audit-webhook-config-file",
                                pod.kubectlCommand("describe"))),
                !servers.isEmpty() && servers.stream().allMatch(sends)
                        ? new Outcome.Passed("every API server sends its audit events to a webhook")
                        : new Outcome.Manual(
                                "Is audit logging enabled, and is the log stored off the control plane machines?",
                                "kubectl get --raw /metrics | grep apiserver_audit_event_total"));
    }

    private static Outcome checkUpdates(Cluster cluster) {
        Stream<Finding> release = cluster.version().isBefore(OLDEST_SUPPORTED_VERSION)
                ? Stream.of(Finding.ofCluster(
                        "Kubernetes " + cluster.version().minorRelease()
                                + " no longer gets patches from the Kubernetes project;"
                                + " upgrade one minor version at a time, to " + OLDEST_SUPPORTED_VERSION.minorRelease()
                                + " or later",
                        "kubeadm upgrade plan"))
                : Stream.empty();
        Stream<Finding> images = Workload.listAudited(cluster)
                .flatMap(each -> each.containerFindings(
                        container -> ImageReference.of(container.path("image").asString(""))
                                        .version()
                                        .equals("latest")
                                ? List.of("uses image "
                                        + container.path("image").asString("") + ", which is not pinned to a version")
                                : List.of(),
                        name -> each.object().kubectlCommand("set image") + " " + name + "=IMAGE:VERSION"));
        return Outcome.of(
                Stream.concat(release, images),
                new Outcome.Manual(
                        "Are the cluster, its nodes and all images updated on a schedule?",
                        "kubectl get nodes -o wide"));
    }

    private static Outcome checkAdmissionControl(Cluster cluster) {
        Set<String> used = Workload.listAudited(cluster)
                .map(each -> each.object().namespace())
                .collect(Collectors.toSet());
        Stream<Finding> open = hasPodAdmissionControl(cluster)
                ? Stream.empty()
                : cluster.listAll(AuditedResource.NAMESPACES)
                        .filter(namespace -> used.contains(namespace.name()))
                        .filter(namespace -> namespace
                                .labels()
                                .getOrDefault(POD_SECURITY_ENFORCE_LABEL, "privileged")
                                .equals("privileged"))
                        .map(namespace -> namespace.createFinding(
                                "admits any pod: no Pod Security level, admission policy or webhook applies",
                                namespace.kubectlCommand("label") + " --overwrite " + POD_SECURITY_ENFORCE_LABEL
                                        + "=baseline"));
        return Outcome.of(
                open,
                AddOn.IMAGE_SCANNER.passIfRunning(
                        cluster,
                        new Outcome.Manual(
                                "Are images scanned for vulnerabilities before they run?", "trivy image IMAGE")));
    }

    private static boolean hasPodAdmissionControl(Cluster cluster) {
        Predicate<JsonNode> matchesPods = rule -> ClusterObject.containsAny(rule.path("resources"), "pods", "*", "*/*")
                && ClusterObject.containsAny(rule.path("apiGroups"), "", "*")
                && ClusterObject.containsAny(rule.path("operations"), "CREATE", "*");
        Set<String> enforced = cluster.listAll(AuditedResource.POLICY_BINDINGS)
                .filter(binding -> ClusterObject.containsAny(binding.at("/spec/validationActions"), "Deny"))
                .map(binding -> binding.textAt("/spec/policyName"))
                .collect(Collectors.toSet());
        return cluster.listAll(AuditedResource.POLICIES)
                        .filter(policy -> enforced.contains(policy.name()))
                        .flatMap(policy -> policy.elementsAt("/spec/matchConstraints/resourceRules"))
                        .anyMatch(matchesPods)
                || cluster.listAll(AuditedResource.WEBHOOKS)
                        .flatMap(configuration -> configuration.elementsAt("/webhooks"))
                        .flatMap(webhook -> webhook.path("rules").valueStream())
                        .anyMatch(matchesPods);
    }
}
