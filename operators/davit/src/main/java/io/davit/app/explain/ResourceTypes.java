package io.davit.app.explain;

import io.davit.admin.client.RawApiClient;
import io.davit.admin.history.ResourceNameMatcher;
import io.davit.app.cli.CommandException;
import io.davit.operator.client.ApiResources;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Resolves the type in {@code TYPE/NAME} as kubectl does. */
final class ResourceTypes {

    /** @param rank lower is better */
    record Match(String apiVersion, String kind, String group, String plural, int rank) {}

    private final List<JsonNode> groups = new ArrayList<>();

    ResourceTypes(RawApiClient api) {
        for (String root : List.of("/api", "/apis")) {
            RawApiClient.ApiResponse response = api.get(root, ApiResources.ACCEPT);
            if (!response.isOk()) {
                throw new CommandException(
                        "cannot discover the resource types of " + api.server() + ": " + response.message());
            }
            response.body().path("items").forEach(groups::add);
        }
    }

    Match resolve(String type) {
        ResourceNameMatcher matcher = new ResourceNameMatcher(type);
        List<Match> matches = groups.stream()
                .flatMap(group -> bestMatch(matcher, group).stream())
                .sorted(Comparator.comparingInt(Match::rank))
                .toList();
        if (matches.isEmpty()) {
            throw new CommandException(
                    "the cluster has no resource type \"%s\"; see kubectl api-resources".formatted(type));
        }
        Match first = matches.getFirst();
        List<String> alike = matches.stream()
                .filter(each -> each.rank() == first.rank())
                .map(each -> each.plural() + "." + each.group())
                .toList();
        // Kubernetes' own groups come first, and win.
        if (alike.size() > 1 && first.group().contains(".") && !first.group().endsWith(".k8s.io")) {
            throw new CommandException("\"%s\" is ambiguous; use %s".formatted(type, String.join(" or ", alike)));
        }
        return first;
    }

    private static Optional<Match> bestMatch(ResourceNameMatcher matcher, JsonNode group) {
        String name = group.at("/metadata/name").asString("");
        return group.path("versions")
                .valueStream()
                .filter(version -> matcher.matchesGroupVersion(
                        name, version.path("version").asString("")))
                .flatMap(version -> version.path("resources").valueStream().map(resource -> {
                    String plural = resource.path("resource").asString("");
                    String kind = resource.at("/responseKind/kind").asString("");
                    List<String> shortNames = resource.path("shortNames")
                            .valueStream()
                            .map(each -> each.asString(""))
                            .toList();
                    return new Match(
                            (name.isEmpty() ? "" : name + "/")
                                    + version.path("version").asString(""),
                            kind,
                            name,
                            plural,
                            matcher.rank(
                                    plural, resource.path("singularResource").asString(""), kind, shortNames));
                }))
                .filter(match -> match.rank() < ResourceNameMatcher.NO_MATCH_RANK)
                .min(Comparator.comparingInt(Match::rank));
    }
}
