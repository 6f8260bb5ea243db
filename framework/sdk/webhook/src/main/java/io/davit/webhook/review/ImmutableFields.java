package io.davit.webhook.review;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.operator.runtime.conversion.FieldType;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The fields that an update may not change. */
final class ImmutableFields {
    private static final List<String> SELECTOR = List.of("/spec/selector");
    private static final List<String> CONTENT = List.of("/*", "!/metadata");

    /** JSON pointers by resource. {@code *} matches any segment, and {@code !} makes an exception. */
    private static final Map<String, List<String>> BUILT_IN = Map.ofEntries(
            Map.entry("pods", List.of("/spec", "!/spec/containers/*/image", "!/spec/initContainers/*/image")),
            Map.entry("persistentvolumeclaims", List.of("/spec", "!/spec/volumeAttributesClassName")),
            Map.entry(
                    "persistentvolumes",
                    List.of(
                            "/spec",
                            "!/spec/accessModes",
                            "!/spec/capacity",
                            "!/spec/claimRef",
                            "!/spec/mountOptions",
                            "!/spec/persistentVolumeReclaimPolicy",
                            "!/spec/storageClassName")),
            Map.entry(
                    "services",
                    List.of(
                            "/spec/clusterIP",
                            "/spec/clusterIPs",
                            "/spec/healthCheckNodePort",
                            "/spec/loadBalancerClass")),
            Map.entry("secrets", List.of("/type")),
            Map.entry("nodes", List.of("/spec/podCIDR", "/spec/podCIDRs", "/spec/providerID")),
            Map.entry("resourcequotas", List.of("/spec/scopes")),
            Map.entry("deployments.apps", SELECTOR),
            Map.entry("daemonsets.apps", SELECTOR),
            Map.entry("replicasets.apps", SELECTOR),
            Map.entry(
                    "statefulsets.apps",
                    List.of(
                            "/spec/selector",
                            "/spec/serviceName",
                            "/spec/podManagementPolicy",
                            "/spec/volumeClaimTemplates")),
            Map.entry("controllerrevisions.apps", List.of("/data")),
            Map.entry(
                    "jobs.batch",
                    List.of(
                            "/spec",
                            "!/spec/activeDeadlineSeconds",
                            "!/spec/backoffLimit",
                            "!/spec/parallelism",
                            "!/spec/suspend",
                            "!/spec/ttlSecondsAfterFinished")),
            Map.entry("rolebindings.rbac.authorization.k8s.io", List.of("/roleRef")),
            Map.entry("clusterrolebindings.rbac.authorization.k8s.io", List.of("/roleRef")),
            Map.entry(
                    "storageclasses.storage.k8s.io",
                    List.of("/parameters", "/provisioner", "/reclaimPolicy", "/volumeBindingMode")),
            Map.entry("volumeattachments.storage.k8s.io", CONTENT),
            Map.entry("volumeattributesclasses.storage.k8s.io", CONTENT),
            Map.entry("resourceclaims.resource.k8s.io", CONTENT),
            Map.entry("resourceclaimtemplates.resource.k8s.io", CONTENT),
            Map.entry("priorityclasses.scheduling.k8s.io", List.of("/value", "/preemptionPolicy")),
            Map.entry("runtimeclasses.node.k8s.io", List.of("/handler")),
            Map.entry("ingressclasses.networking.k8s.io", List.of("/spec/controller")),
            Map.entry("endpointslices.discovery.k8s.io", List.of("/addressType")));

    private static final Pattern OLD_SELF = Pattern.compile("\\boldSelf\\b(?:\\.\\??(\\w++)(?!\\())?");

    private ImmutableFields() {}

    /** In a custom resource, a field counts as immutable if a CEL transition rule of the class reads it. */
    static Predicate<JsonPointer> of(Class<?> kind, JsonNode stored, ObjectMapper mapper) {
        if (CustomResource.class.isAssignableFrom(kind)) {
            FieldType type = FieldType.of(mapper, kind);
            return path -> hasTransitionRule(type, stored, path);
        }
        List<String> patterns = stored.path("immutable").asBoolean()
                ? CONTENT
                : BUILT_IN.getOrDefault(HasMetadata.getFullResourceName(kind), List.of());
        return path -> {
            List<String> matching = patterns.stream()
                    .filter(each -> covers(JsonPointer.compile(each.replace("!", "")), path))
                    .toList();
            return !matching.isEmpty() && !matching.getLast().startsWith("!");
        };
    }

    private static boolean covers(JsonPointer pattern, JsonPointer path) {
        return pattern.matches()
                || (!path.matches()
                        && (pattern.matchesProperty("*") || pattern.matchesProperty(path.getMatchingProperty()))
                        && covers(pattern.tail(), path.tail()));
    }

    /** A transition rule applies only where the stored object has a value. */
    private static boolean hasTransitionRule(@Nullable FieldType type, JsonNode stored, JsonPointer path) {
        if (type == null || stored.isMissingNode()) {
            return false;
        }
        boolean guarded = type.validationRules()
                .flatMap(rule -> OLD_SELF.matcher(rule).results())
                .anyMatch(use -> use.group(1) == null || path.matches() || path.matchesProperty(use.group(1)));
        return guarded
                || (!path.matches()
                        && hasTransitionRule(
                                type.child(path.getMatchingProperty()), Update.childAt(stored, path), path.tail()));
    }
}
