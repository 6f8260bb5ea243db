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
    private static final ComponentVersion MAINTAINED = new ComponentVersion(1, 34, 0);

    private static final String ENFORCE = "pod-security.kubernetes.io/enforce";

    static final List<Check> POINTS = List.of(
            new Check("least-privilege", "RBAC with least privilege", LeastPrivilegeCheck::check),
            new Check("network-policies", "Network policies between pods", SecurityChecks::networkPolicies),
            new Check("security-contexts", "Security contexts of pods", SecurityChecks::securityContexts),
            new Check("audit-log", "Centrally stored audit log", SecurityChecks::auditLog),
            new Check("updates", "Regular updates of cluster and images", SecurityChecks::updates),
            new Check("admission-control", "Image scans and admission control", SecurityChecks::admissionControl));

    private SecurityChecks() {}

    private static Outcome networkPolicies(Cluster cluster) {
        Map<String, List<ClusterObject>> policies = cluster.all(AuditedResource.NETWORK_POLICIES)
                .filter(policy -> ClusterObject.has(policy.at("/spec/policyTypes"), "Ingress"))
                .collect(Collectors.groupingBy(ClusterObject::namespace));
        return Outcome.of(
                Workload.audited(cluster)
                        .filter(each -> policies.getOrDefault(each.item().namespace(), List.of()).stream()
                                .noneMatch(policy -> each.isSelectedBy(policy, "/spec/podSelector")))
                        .map(each -> each.item()
                                .finding(
                                        "no NetworkPolicy restricts ingress to its pods",
                                        "kubectl get networkpolicies"
                                                + each.item().namespaceFlag())),
                "every workload has an ingress NetworkPolicy");
    }

    private static Outcome securityContexts(Cluster cluster) {
        return Outcome.of(
                Workload.audited(cluster)
                        .flatMap(each -> each.ofContainers(
                                container -> risks(each.pod(), container.path("securityContext")),
                                _ -> each.item().kubectl("edit"))),
                "no container is privileged, can run as root or uses host namespaces");
    }

    private static List<String> risks(JsonNode pod, JsonNode context) {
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

    private static Outcome auditLog(Cluster cluster) {
        List<ClusterObject> servers = ControlPlane.pods(cluster, "kube-apiserver");
        Predicate<ClusterObject> sends =
                pod -> ControlPlane.flag(pod, "--audit-webhook-config-file").isPresent();
        Predicate<ClusterObject> writes =
                pod -> ControlPlane.flag(pod, "--audit-policy-file").isPresent()
                        && (sends.test(pod)
                                || ControlPlane.flag(pod, "--audit-log-path").isPresent());
        return Outcome.of(
                servers.stream()
                        .filter(writes.negate())
                        .map(pod -> pod.finding(
                                "writes no audit log; set --audit-policy-file, and --audit-log-path or --audit-webhook-config-file",
                                pod.kubectl("describe"))),
                !servers.isEmpty() && servers.stream().allMatch(sends)
                        ? new Outcome.Passed("every API server sends its audit events to a webhook")
                        : new Outcome.Question(
                                "Is audit logging enabled, and is the log stored off the control plane machines?",
                                "kubectl get --raw /metrics | grep apiserver_audit_event_total"));
    }

    private static Outcome updates(Cluster cluster) {
        Stream<Finding> release = cluster.version().isBefore(MAINTAINED)
                ? Stream.of(Finding.ofCluster(
                        "Kubernetes " + cluster.version().line()
                                + " no longer gets patches from the Kubernetes project;"
                                + " upgrade one minor version at a time, to " + MAINTAINED.line() + " or later",
                        "kubeadm upgrade plan"))
                : Stream.empty();
        Stream<Finding> images = Workload.audited(cluster)
                .flatMap(each -> each.ofContainers(
                        container -> ImageReference.of(container.path("image").asString(""))
                                        .version()
                                        .equals("latest")
                                ? List.of("uses image "
                                        + container.path("image").asString("") + ", which is not pinned to a version")
                                : List.of(),
                        name -> each.item().kubectl("set image") + " " + name + "=IMAGE:VERSION"));
        return Outcome.of(
                Stream.concat(release, images),
                new Outcome.Question(
                        "Are the cluster, its nodes and all images updated on a schedule?",
                        "kubectl get nodes -o wide"));
    }

    private static Outcome admissionControl(Cluster cluster) {
        Set<String> used =
                Workload.audited(cluster).map(each -> each.item().namespace()).collect(Collectors.toSet());
        Stream<Finding> open = checksPods(cluster)
                ? Stream.empty()
                : cluster.all(AuditedResource.NAMESPACES)
                        .filter(namespace -> used.contains(namespace.name()))
                        .filter(namespace -> namespace
                                .labels()
                                .getOrDefault(ENFORCE, "privileged")
                                .equals("privileged"))
                        .map(namespace -> namespace.finding(
                                "admits any pod: no Pod Security level, admission policy or webhook applies",
                                namespace.kubectl("label") + " --overwrite " + ENFORCE + "=baseline"));
        return Outcome.of(
                open,
                AddOn.IMAGE_SCANNER.or(
                        cluster,
                        new Outcome.Question(
                                "Are images scanned for vulnerabilities before they run?", "trivy image IMAGE")));
    }

    private static boolean checksPods(Cluster cluster) {
        Predicate<JsonNode> matchesPods = rule -> ClusterObject.has(rule.path("resources"), "pods", "*", "*/*")
                && ClusterObject.has(rule.path("apiGroups"), "", "*")
                && ClusterObject.has(rule.path("operations"), "CREATE", "*");
        Set<String> enforced = cluster.all(AuditedResource.POLICY_BINDINGS)
                .filter(binding -> ClusterObject.has(binding.at("/spec/validationActions"), "Deny"))
                .map(binding -> binding.text("/spec/policyName"))
                .collect(Collectors.toSet());
        return cluster.all(AuditedResource.POLICIES)
                        .filter(policy -> enforced.contains(policy.name()))
                        .flatMap(policy -> policy.each("/spec/matchConstraints/resourceRules"))
                        .anyMatch(matchesPods)
                || cluster.all(AuditedResource.WEBHOOKS)
                        .flatMap(configuration -> configuration.each("/webhooks"))
                        .flatMap(webhook -> webhook.path("rules").valueStream())
                        .anyMatch(matchesPods);
    }
}
