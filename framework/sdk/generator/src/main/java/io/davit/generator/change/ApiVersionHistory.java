package io.davit.generator.change;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.generator.yaml.Yaml;
import io.davit.generator.yaml.YamlDocuments;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/**
 * The releases at which the API versions of a project's CRDs have changed, which tells from which releases one can
 * upgrade directly. Two releases must each have the storage version of the other.
 *
 * @param periods the oldest first. Nothing is known about the releases before it.
 */
public record ApiVersionHistory(List<Period> periods) {

    /** The name of the file in the baseline. */
    public static final String FILE_NAME = "api-versions.lock";

    private static final String FILE_HEADER =
            "# The API versions of earlier releases. The build property davit.baseline.update rewrites this file.\n";

    private static final String FIRST_RELEASE = "";

    private static final ObjectMapper OBJECT_MAPPER = new ObjectMapper()
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .setDefaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL));

    /** Consecutive releases with the same API versions, by the name of the CRD. */
    public record Period(String since, Map<String, Versions> crds) {

        boolean matches(Map<String, Versions> others, BiPredicate<Versions, Versions> test) {
            return crds.entrySet().stream()
                    .allMatch(crd ->
                            !(others.get(crd.getKey()) instanceof Versions other) || test.test(crd.getValue(), other));
        }
    }

    /** The versions of one CRD. */
    public record Versions(String storage, List<String> all) {

        boolean isCompatibleWith(Versions other) {
            return all.contains(other.storage) && other.all.contains(storage);
        }
    }

    /**
     * Reads the history. Without its file, a CRD with one version has always had that version.
     *
     * @param baseline the files of the baseline
     * @param oldestKnown the CRDs of the last release, or else the current ones
     */
    public static ApiVersionHistory read(
            Map<String, String> baseline, Collection<CustomResourceDefinition> oldestKnown) {
        if (baseline.get(FILE_NAME) instanceof String text) {
            return parse(text);
        }
        return new ApiVersionHistory(
                hasSingleVersions(oldestKnown)
                        ? List.of(new Period(FIRST_RELEASE, versionsOf(oldestKnown)))
                        : List.of());
    }

    /** Returns the semantic version range of the releases that can upgrade to this one; empty if none is known. */
    public Optional<String> upgradableRange(String release, Collection<CustomResourceDefinition> crds) {
        Map<String, Versions> current = versionsOf(crds);
        return periods.reversed().stream()
                .takeWhile(period -> period.matches(current, Versions::isCompatibleWith))
                .reduce((newer, older) -> older)
                .map(Period::since)
                .filter(since -> !since.equals(release))
                .map(since -> (since.equals(FIRST_RELEASE) ? "" : ">=" + since + " ") + "<" + release);
    }

    /** Returns the content of the file after this release; empty if the baseline's CRDs tell the same. */
    public Optional<String> serializeWith(String release, Collection<CustomResourceDefinition> crds) {
        Map<String, Versions> current = versionsOf(crds);
        List<Period> next = new ArrayList<>(periods);
        next.removeIf(period -> period.since().equals(release));
        boolean continues = !next.isEmpty() && next.getLast().matches(current, Versions::equals);
        String since = continues ? next.removeLast().since() : release;
        next.add(new Period(since, current));
        return since.equals(FIRST_RELEASE) && periods.size() == 1 && hasSingleVersions(crds)
                ? Optional.empty()
                : Optional.of(
                        FILE_HEADER + Yaml.serialize(OBJECT_MAPPER.<JsonNode>valueToTree(new ApiVersionHistory(next))));
    }

    private static boolean hasSingleVersions(Collection<CustomResourceDefinition> crds) {
        return crds.stream().allMatch(crd -> crd.getSpec().getVersions().size() == 1);
    }

    private static Map<String, Versions> versionsOf(Collection<CustomResourceDefinition> crds) {
        Map<String, Versions> result = new TreeMap<>();
        for (CustomResourceDefinition crd : crds) {
            List<CustomResourceDefinitionVersion> versions = crd.getSpec().getVersions();
            String storage = versions.stream()
                    .filter(version -> Boolean.TRUE.equals(version.getStorage()))
                    .map(CustomResourceDefinitionVersion::getName)
                    .findFirst()
                    .orElse("");
            List<String> all = versions.stream()
                    .map(CustomResourceDefinitionVersion::getName)
                    .sorted()
                    .toList();
            result.put(crd.getMetadata().getName(), new Versions(storage, all));
        }
        return result;
    }

    private static ApiVersionHistory parse(String text) {
        try {
            return OBJECT_MAPPER.convertValue(
                    YamlDocuments.parse(FILE_NAME, text).getFirst(), ApiVersionHistory.class);
        } catch (IllegalArgumentException | NoSuchElementException e) {
            throw new IllegalArgumentException(
                    FILE_NAME + ": not a record of API versions; restore it from the last release", e);
        }
    }
}
