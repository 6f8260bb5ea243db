package io.davit.quota;

import io.davit.model.quantity.Quantity;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Counts pods with their requests and limits. Terminated pods count only as objects. */
final class PodEvaluator implements QuotaEvaluator {

    private static final String POD_COUNT_RESOURCE = "count/pods";
    private static final String REQUESTS_PREFIX = "requests.";
    private static final String LIMITS_PREFIX = "limits.";
    private static final String HUGE_PAGES_PREFIX = "hugepages-";
    private static final String DEVICE_CLASS_REQUESTS_PREFIX = "requests.deviceclass.resource.kubernetes.io/";

    /** The resources that a quota can name plainly, or with the prefix {@code requests.} or {@code limits.}. */
    private static final Set<String> COMPUTE_RESOURCES = Set.of("cpu", "memory", "ephemeral-storage");

    /** If a quota limits one of these, every container must specify it. */
    private static final Set<String> REQUIRED_CONTAINER_RESOURCES =
            Set.of("cpu", "memory", "requests.cpu", "requests.memory", "limits.cpu", "limits.memory");

    private static final Set<String> TERMINAL_PHASES = Set.of("Failed", "Succeeded");

    @Override
    public boolean matchesResource(String resource) {
        return resource.equals(POD_COUNT_RESOURCE)
                || resource.equals("pods")
                || COMPUTE_RESOURCES.contains(stripRequestsOrLimitsPrefix(resource))
                || resource.startsWith(HUGE_PAGES_PREFIX)
                || resource.startsWith(REQUESTS_PREFIX + HUGE_PAGES_PREFIX)
                || resource.startsWith(DEVICE_CLASS_REQUESTS_PREFIX)
                || resource.startsWith(REQUESTS_PREFIX)
                        && isExtendedResource(resource.substring(REQUESTS_PREFIX.length()));
    }

    private static String stripRequestsOrLimitsPrefix(String resource) {
        return Stream.of(REQUESTS_PREFIX, LIMITS_PREFIX)
                .filter(resource::startsWith)
                .findFirst()
                .map(prefix -> resource.substring(prefix.length()))
                .orElse(resource);
    }

    /** Returns whether this is an extended resource. */
    private static boolean isExtendedResource(String resource) {
        return resource.contains("/") && !resource.contains("kubernetes.io/");
    }

    @Override
    public boolean matchesScope(JsonNode scope, ObjectNode pod) {
        String qos = pod.path("status").path("qosClass").asString("");
        return switch (scope.path("scopeName").asString("")) {
            case "Terminating" -> hasActiveDeadline(pod);
            case "NotTerminating" -> !hasActiveDeadline(pod);
            case "BestEffort" -> qos.equals("BestEffort");
            case "NotBestEffort" -> !qos.equals("BestEffort");
            case "PriorityClass" -> {
                String name = pod.path("spec").path("priorityClassName").asString("");
                yield ScopeRequirement.of(scope).matches(name.isEmpty() ? Set.of() : Set.of(name));
            }
            case "CrossNamespacePodAffinity" ->
                usesCrossNamespaceAffinity(pod.path("spec").path("affinity"));
            default -> false;
        };
    }

    private static boolean hasActiveDeadline(ObjectNode pod) {
        return pod.path("spec").path("activeDeadlineSeconds").asLong(-1) >= 0;
    }

    private static boolean usesCrossNamespaceAffinity(JsonNode affinity) {
        return Stream.of("podAffinity", "podAntiAffinity")
                .map(affinity::path)
                .flatMap(terms -> Stream.concat(
                        stream(terms.path("requiredDuringSchedulingIgnoredDuringExecution")),
                        stream(terms.path("preferredDuringSchedulingIgnoredDuringExecution"))
                                .map(weighted -> weighted.path("podAffinityTerm"))))
                .anyMatch(term -> !term.path("namespaces").isEmpty()
                        || term.path("namespaceSelector").isObject());
    }

    private static Stream<JsonNode> stream(JsonNode list) {
        return StreamSupport.stream(list.spliterator(), false);
    }

    /** Containers need not specify resources if the pod has pod-level resources. */
    @Override
    public String describeMissingResources(Set<String> quotaResources, ObjectNode pod) {
        JsonNode spec = pod.path("spec");
        if (spec.path("resources").path("requests").size()
                        + spec.path("resources").path("limits").size()
                > 0) {
            return "";
        }
        Map<String, Set<String>> containers = new TreeMap<>();
        Stream.concat(stream(spec.path("containers")), stream(spec.path("initContainers")))
                .forEach(container -> {
                    JsonNode resources = container.path("resources");
                    Set<String> stated = computeUsage(
                                    ResourceList.of(resources.path("requests")),
                                    ResourceList.of(resources.path("limits")))
                            .names();
                    quotaResources.stream()
                            .filter(REQUIRED_CONTAINER_RESOURCES::contains)
                            .filter(resource -> !stated.contains(resource))
                            .forEach(resource -> containers
                                    .computeIfAbsent(resource, missing -> new TreeSet<>())
                                    .add(container.path("name").asString("")));
                });
        return containers.entrySet().stream()
                .map(each -> each.getKey() + " for: " + String.join(",", each.getValue()))
                .collect(Collectors.joining("; "));
    }

    @Override
    public ResourceList usage(ObjectNode pod) {
        ResourceList object = ResourceList.of(POD_COUNT_RESOURCE, Quantity.of(1));
        if (TERMINAL_PHASES.contains(pod.path("status").path("phase").asString(""))) {
            return object;
        }
        JsonNode spec = pod.path("spec");
        ResourceList overhead = ResourceList.of(spec.path("overhead"));
        ResourceList limits = ResourceList.ofPod(spec, "limits");
        return object.plus(computeUsage(
                ResourceList.ofPod(spec, "requests").plus(overhead),
                limits.plus(overhead.mask(limits.withoutZeros().names()))));
    }

    private static ResourceList computeUsage(ResourceList requests, ResourceList limits) {
        Map<String, Quantity> usage = new TreeMap<>();
        usage.put("pods", Quantity.of(1));
        requests.forEach((resource, amount) -> {
            boolean both = COMPUTE_RESOURCES.contains(resource) || resource.startsWith(HUGE_PAGES_PREFIX);
            if (both) {
                usage.put(resource, amount);
            }
            if (both || isExtendedResource(resource)) {
                usage.put(REQUESTS_PREFIX + resource, amount);
            }
        });
        limits.forEach((resource, amount) -> {
            if (COMPUTE_RESOURCES.contains(resource)) {
                usage.put(LIMITS_PREFIX + resource, amount);
            }
        });
        return ResourceList.of(usage);
    }
}
