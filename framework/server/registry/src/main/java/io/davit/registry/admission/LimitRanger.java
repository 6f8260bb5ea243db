package io.davit.registry.admission;

import io.davit.model.GroupResource;
import io.davit.model.GroupVersionResource;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.model.quantity.Quantity;
import io.davit.quota.ResourceList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Enforces a namespace's LimitRanges. Applies their defaults to the containers of new pods, and rejects pods and PVCs
 * that violate their limits, listing all violations. Pod updates are only checked on resize.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/policy/limit-range/">Limit ranges</a>
 */
public final class LimitRanger implements AdmissionPlugin {

    private static final String LIMIT_RANGER_ANNOTATION = "kubernetes.io/limit-ranger";
    private static final GroupVersionResource LIMIT_RANGES_RESOURCE = new GroupVersionResource("", "v1", "limitranges");
    private static final GroupResource PODS_RESOURCE = new GroupResource("", "pods");

    private final AdmissionLister admissionLister;

    public LimitRanger(AdmissionLister admissionLister) {
        this.admissionLister = admissionLister;
    }

    @Override
    public String name() {
        return "LimitRanger";
    }

    @Override
    public void admit(Attributes attributes) {
        ObjectNode pod = attributes.object();
        if (pod == null || attributes.operation() != Operation.CREATE || !attributes.matchesResource("", "pods")) {
            return;
        }
        for (ObjectNode range : listLimitRanges(attributes)) {
            List<String> notes = applyDefaults(pod, range);
            if (!notes.isEmpty()) {
                Meta.of(pod).annotation(LIMIT_RANGER_ANNOTATION, "LimitRanger plugin set: " + String.join("; ", notes));
            }
        }
    }

    @Override
    public void validate(Attributes attributes) {
        ObjectNode object = attributes.object();
        if (object == null || !appliesTo(attributes)) {
            return;
        }
        for (ObjectNode range : listLimitRanges(attributes)) {
            Set<String> problems = new LinkedHashSet<>();
            for (JsonNode limit : range.path("spec").path("limits")) {
                checkLimit(object, attributes.target().groupResource().equals(PODS_RESOURCE), limit, problems);
            }
            if (!problems.isEmpty()) {
                String all = String.join(", ", problems);
                throw attributes.forbidden(problems.size() == 1 ? all : "[" + all + "]");
            }
        }
    }

    private static boolean appliesTo(Attributes attributes) {
        if (attributes.matchesResource("", "persistentvolumeclaims")) {
            // Otherwise a PVC that violates newer limits could never have its finalizer removed.
            ObjectNode old = attributes.old();
            return old == null || !old.path("metadata").has("deletionTimestamp");
        }
        boolean resize = attributes.target().groupResource().equals(PODS_RESOURCE)
                && attributes.target().subresource().equals("resize");
        return resize || attributes.operation() == Operation.CREATE && attributes.matchesResource("", "pods");
    }

    private List<ObjectNode> listLimitRanges(Attributes attributes) {
        return admissionLister
                .listInNamespace(LIMIT_RANGES_RESOURCE, attributes.target().namespace())
                .stream()
                .sorted(Comparator.comparing(each -> Meta.of(each).name()))
                .toList();
    }

    // ------------------------------------------------------------------ defaults

    /** Sets the missing requests and limits of a pod or pod template, and returns a description of each change. */
    public static List<String> applyDefaults(ObjectNode pod, ObjectNode range) {
        ObjectNode limits = Json.object();
        ObjectNode requests = Json.object();
        for (JsonNode limit : range.path("spec").path("limits")) {
            if (limit.path("type").asString("").equals("Container")) {
                limit.path("default").properties().forEach(e -> limits.set(e.getKey(), e.getValue()));
                limit.path("defaultRequest").properties().forEach(e -> requests.set(e.getKey(), e.getValue()));
            }
        }
        List<String> notes = new ArrayList<>();
        for (String field : List.of("containers", "initContainers")) {
            String containerType = field.equals("containers") ? "container " : "init container ";
            for (JsonNode container : pod.path("spec").path(field)) {
                String name = containerType + container.path("name").asString("");
                recordDefaultedResources(
                        notes,
                        setMissingResources((ObjectNode) container, "requests", requests),
                        " request for " + name);
                recordDefaultedResources(
                        notes, setMissingResources((ObjectNode) container, "limits", limits), " limit for " + name);
            }
        }
        return notes;
    }

    private static void recordDefaultedResources(List<String> notes, Set<String> set, String description) {
        if (!set.isEmpty()) {
            notes.add(String.join(", ", set) + description);
        }
    }

    /** Sets missing values and returns their names. */
    private static Set<String> setMissingResources(ObjectNode container, String field, ObjectNode defaults) {
        Set<String> created = new TreeSet<>();
        defaults.properties().forEach(e -> {
            if (!container.path("resources").path(field).has(e.getKey())) {
                ObjectNode resources = container.get("resources") instanceof ObjectNode existing
                        ? existing
                        : container.putObject("resources");
                ObjectNode amounts =
                        resources.get(field) instanceof ObjectNode current ? current : resources.putObject(field);
                amounts.set(e.getKey(), e.getValue());
                created.add(e.getKey());
            }
        });
        return created;
    }

    // ------------------------------------------------------------------ bounds

    private static void checkLimit(ObjectNode object, boolean pod, JsonNode limit, Set<String> problems) {
        JsonNode spec = object.path("spec");
        switch (limit.path("type").asString("")) {
            case "Container" -> {
                if (pod) {
                    for (String field : List.of("containers", "initContainers")) {
                        for (JsonNode container : spec.path(field)) {
                            JsonNode resources = container.path("resources");
                            ResourceList requests = ResourceList.of(resources.path("requests"));
                            new LimitCheck(limit, requests, ResourceList.of(resources.path("limits")), problems).run();
                        }
                    }
                }
            }
            case "Pod" -> {
                if (pod) {
                    new LimitCheck(
                                    limit,
                                    ResourceList.ofPod(spec, "requests"),
                                    ResourceList.ofPod(spec, "limits"),
                                    problems)
                            .run();
                }
            }
            case "PersistentVolumeClaim" -> {
                if (!pod) {
                    JsonNode requests = spec.path("resources").path("requests");
                    new LimitCheck(limit, ResourceList.of(requests), null, problems).run();
                }
            }
            default -> {
                // The limit is for another type of object.
            }
        }
    }

    /**
     * Checks requests and limits against one item of a LimitRange.
     *
     * @param limits null for objects that have no limits
     */
    private record LimitCheck(
            JsonNode item, ResourceList requests, @Nullable ResourceList limits, Set<String> violations) {

        void run() {
            String type = item.path("type").asString("");
            ResourceList.of(item.path("min")).forEach((resource, bound) -> {
                String rule = "minimum " + resource + " usage per " + type + " is " + bound;
                if (!requests.has(resource)) {
                    violations.add(rule + ".  No request is specified");
                } else if (requests.get(resource).compareTo(bound) < 0) {
                    violations.add(rule + ", but request is " + requests.get(resource));
                } else if (limits != null
                        && limits.has(resource)
                        && limits.get(resource).compareTo(bound) < 0) {
                    violations.add(rule + ", but limit is " + limits.get(resource));
                }
            });
            ResourceList.of(item.path("max")).forEach((resource, bound) -> {
                String rule = "maximum " + resource + " usage per " + type + " is " + bound;
                if (limits != null && !limits.has(resource)) {
                    violations.add(rule + ".  No limit is specified");
                } else if (limits != null && limits.get(resource).compareTo(bound) > 0) {
                    violations.add(rule + ", but limit is " + limits.get(resource));
                } else if (limits == null && !requests.has(resource)) {
                    violations.add(rule + ".  No request is specified");
                } else if (requests.has(resource) && requests.get(resource).compareTo(bound) > 0) {
                    violations.add(rule + ", but request is " + requests.get(resource));
                }
            });
            if (limits != null) {
                ResourceList.of(item.path("maxLimitRequestRatio"))
                        .forEach((resource, bound) -> checkRatio(type, resource, bound, limits));
            }
        }

        private void checkRatio(String type, String resource, Quantity bound, ResourceList existing) {
            String rule = resource + " max limit to request ratio per " + type + " is " + bound;
            if (requests.get(resource).isZero()) {
                violations.add(rule + ", but no request is specified or request is 0");
            } else if (existing.get(resource).isZero()) {
                violations.add(rule + ", but no limit is specified or limit is 0");
            } else {
                double ratio = existing.get(resource).amount().doubleValue()
                        / requests.get(resource).amount().doubleValue();
                if (ratio > bound.amount().doubleValue()) {
                    violations.add(rule + ", but provided ratio is " + String.format(Locale.ROOT, "%f", ratio));
                }
            }
        }
    }
}
