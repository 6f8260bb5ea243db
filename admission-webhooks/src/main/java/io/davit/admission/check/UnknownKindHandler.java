package io.davit.admission.check;

import io.davit.admission.cluster.ServedResource;
import io.davit.admission.manifest.Manifest;
import io.davit.kinds.codec.KindCodec;
import io.davit.model.GroupVersionKind;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.policy.MatchConstraints;
import io.davit.policy.ResourceRule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Handles the kinds that are neither built in nor defined among the manifests. It tells mistakes from custom resources,
 * and gives the latter a placeholder CRD without a schema, so that policies apply to them.
 */
final class UnknownKindHandler {

    private static final GroupVersionKind KUBECONFIG_KIND = new GroupVersionKind("", "v1", "Config");

    private final DryRunApiServer api;
    private final List<ServedResource> builtInResources;
    private final Set<String> builtInGroups;

    /** The placeholder CRDs, by group and kind. */
    private final Map<String, ObjectNode> placeholderCrds = new HashMap<>();

    /** @param api a server without CRDs */
    UnknownKindHandler(DryRunApiServer api) {
        this.api = api;
        this.builtInResources = api.servedResources();
        this.builtInGroups = Stream.concat(
                        builtInResources.stream().map(each -> each.kind().group()),
                        Stream.of("extensions", "authentication.k8s.io", "authorization.k8s.io"))
                .collect(Collectors.toSet());
    }

    /** Returns whether no CRD can add a resource to the group. A CRD's group contains a dot. */
    boolean isReservedGroup(String group) {
        return builtInGroups.contains(group) || !group.contains(".");
    }

    boolean hasPlaceholder(GroupVersionKind kind) {
        return placeholderCrds.containsKey(groupKindKey(kind));
    }

    private static String groupKindKey(GroupVersionKind kind) {
        return kind.group() + "/" + kind.kind();
    }

    /** Creates a CRD for each custom resource that has none: Davit's own, or else a placeholder. */
    void createMissingCrds(Collection<Manifest> manifests) {
        Map<String, List<Manifest>> unknown = manifests.stream()
                .filter(each -> !isReservedGroup(each.kind().group()) && api.findResource(each.kind()) == null)
                .collect(Collectors.groupingBy(
                        each -> groupKindKey(each.kind()), LinkedHashMap::new, Collectors.toList()));
        if (unknown.isEmpty()) {
            return;
        }
        List<ServedResource> served = api.servedResources();
        unknown.forEach((key, objects) -> {
            GroupVersionKind kind = objects.getFirst().kind();
            if (kind.group().equals(DavitKinds.GROUP)) {
                objects.stream()
                        .flatMap(each -> DavitKinds.findCrd(each.kind()).stream())
                        .findFirst()
                        .ifPresent(api::createCrd);
            } else if (hasPlaceholder(kind)
                    || findSimilarKinds(kind, served).stream().noneMatch(each -> isSameGroup(kind, each))) {
                ObjectNode crd = placeholderCrds.containsKey(key)
                        ? placeholderCrds.get(key).deepCopy()
                        : buildPlaceholderCrd(kind, objects, manifests);
                objects.forEach(each -> addVersion(crd, each.kind().version()));
                String name = Meta.of(crd).name();
                boolean taken = !hasPlaceholder(kind)
                        && served.stream()
                                .anyMatch(each -> name.equals(each.resource().resource() + "."
                                        + each.resource().group()));
                if (!taken && api.createCrd(crd).isOk()) {
                    placeholderCrds.put(key, crd);
                }
            }
        });
    }

    private static boolean isSameGroup(GroupVersionKind kind, GroupVersionKind other) {
        return other.group().equals(kind.group());
    }

    /** Infers the plural and the scope from the policies' rules, and otherwise from the objects. */
    private static ObjectNode buildPlaceholderCrd(
            GroupVersionKind kind, List<Manifest> objects, Collection<Manifest> all) {
        List<ResourceRule> rules = all.stream()
                .flatMap(each -> MatchConstraints.of(each.object().at("/spec/matchConstraints")).rules().stream())
                .filter(rule ->
                        rule.groups().contains(kind.group()) || rule.groups().contains("*"))
                .toList();
        List<String> plurals = candidatePlurals(kind.kind());
        String plural = plurals.stream()
                .filter(each -> rules.stream().anyMatch(rule -> rule.resources().contains(each)))
                .findFirst()
                .orElse(plurals.getFirst());
        boolean clusterScoped = objects.stream()
                        .allMatch(each -> Meta.of(each.object()).namespace().isEmpty())
                && (kind.kind().matches("Cluster[A-Z].*")
                        || rules.stream()
                                .anyMatch(rule -> rule.resources().contains(plural)
                                        && rule.scope().equals("Cluster"))
                        || hasParamRefWithoutNamespace(objects, all));
        ObjectNode crd =
                Json.object().put("apiVersion", "apiextensions.k8s.io/v1").put("kind", "CustomResourceDefinition");
        Meta.of(crd).name(plural + "." + kind.group());
        Meta.of(crd).annotation("api-approved.kubernetes.io", "unapproved, a placeholder");
        crd.putObject("spec")
                .put("group", kind.group())
                .put("scope", clusterScoped ? "Cluster" : "Namespaced")
                .putObject("names")
                .put("plural", plural)
                .put("kind", kind.kind());
        return crd;
    }

    private static boolean hasParamRefWithoutNamespace(List<Manifest> objects, Collection<Manifest> all) {
        Set<String> policies = all.stream()
                .filter(each -> Manifest.kindOf(each.object().at("/spec/paramKind"))
                        .equals(objects.getFirst().kind()))
                .map(each -> Meta.of(each.object()).name())
                .collect(Collectors.toSet());
        return all.stream()
                .map(each -> each.object().path("spec"))
                .anyMatch(spec -> policies.contains(spec.path("policyName").asString(""))
                        && spec.has("paramRef")
                        && !spec.path("paramRef").hasNonNull("namespace"));
    }

    /** Returns the possible resource names of a kind, the most likely first. */
    private static List<String> candidatePlurals(String kind) {
        String name = kind.toLowerCase(Locale.ROOT);
        List<String> plurals = new ArrayList<>();
        if (name.matches(".*[^aeiou]y")) {
            plurals.add(name.substring(0, name.length() - 1) + "ies");
        } else if (name.matches(".*(s|x|z|ch|sh)")) {
            plurals.add(name + "es");
        }
        plurals.add(name + "s");
        plurals.add(name + "es");
        if (name.endsWith("s")) {
            plurals.add(name);
        }
        return plurals;
    }

    private static void addVersion(ObjectNode crd, String version) {
        ArrayNode versions = crd.withArray("/spec/versions");
        if (versions.valueStream()
                .noneMatch(each -> each.path("name").asString("").equals(version))) {
            boolean first = versions.isEmpty();
            versions.addObject()
                    .put("name", version)
                    .put("served", true)
                    .put("storage", first)
                    .withObject("/schema/openAPIV3Schema")
                    .put("type", "object")
                    .put("x-kubernetes-preserve-unknown-fields", true);
        }
    }

    private static List<GroupVersionKind> findSimilarKinds(GroupVersionKind kind, List<ServedResource> candidates) {
        return candidates.stream()
                .map(ServedResource::kind)
                .filter(each -> each.kind().equalsIgnoreCase(kind.kind()))
                .toList();
    }

    /** Returns the finding for a kind that the server does not serve, even with the placeholders. */
    Finding unknownKindFinding(GroupVersionKind kind) {
        String unknown = "unknown kind " + kind.kind() + " in " + kind.apiVersion();
        if (kind.equals(KUBECONFIG_KIND)) {
            return Finding.notChecked("it is a kubeconfig file");
        }
        boolean isDavitKind = kind.group().equals(DavitKinds.GROUP);
        List<GroupVersionKind> kinds = isDavitKind
                ? DavitKinds.findSimilarKinds(kind)
                : isReservedGroup(kind.group())
                        ? findSimilarKinds(kind, builtInResources)
                        : findSimilarKinds(kind, api.servedResources()).stream()
                                .filter(each -> isSameGroup(kind, each))
                                .toList();
        String remedy = kinds.isEmpty()
                ? ""
                : "; use kind " + kinds.getFirst().kind() + " in "
                        + kinds.getFirst().apiVersion();
        if (kind.version().matches("v\\d+(alpha|beta)\\d+") && KindCodec.forKind(kind) != null) {
            return Finding.notChecked(kind.apiVersion() + " is not enabled by default" + remedy);
        }
        return kinds.isEmpty() && !isDavitKind && !builtInGroups.contains(kind.group())
                ? Finding.notChecked(unknown)
                : Finding.invalid(unknown + remedy);
    }
}
