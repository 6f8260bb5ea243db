package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.model.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Warns about deprecated or removed volume types, and about overlapping file paths in a volume. */
final class VolumeWarnings {

    /** The deprecated volume types in Kubernetes' order, mapped to their names in the warning. */
    private static final Map<String, String> DEPRECATED_TYPE_WARNINGS = createDeprecatedTypeWarnings();

    private static final Pattern TRAILING_SLASHES_PATTERN = Pattern.compile("/+$");

    private record ProjectedPath(String path, String source) {

        @Override
        public String toString() {
            return source.isEmpty() ? Json.quote(path) : Json.quote(path) + " (" + source + ")";
        }

        boolean overlaps(ProjectedPath other) {
            return path.equals(other.path) || path.startsWith(other.path + "/") || other.path.startsWith(path + "/");
        }
    }

    private VolumeWarnings() {}

    static void addWarnings(Field volumes, Consumer<String> warn) {
        for (Field volume : volumes.items()) {
            DEPRECATED_TYPE_WARNINGS.forEach((type, warning) -> {
                if (volume.get(type).isPresent()) {
                    String displayName = type.equals("storageos") ? "storageOS" : type;
                    warn.accept(volume.path().child(displayName) + ": " + warning);
                }
            });
        }
        volumes.items().forEach(volume -> checkOverlaps(volume, warn));
    }

    private static Map<String, String> createDeprecatedTypeWarnings() {
        Map<String, String> all = new LinkedHashMap<>();
        all.put("photonPersistentDisk", "deprecated in v1.11, non-functional in v1.16+");
        all.put("gitRepo", "deprecated in v1.11, and disabled by default in v1.33+");
        all.put("scaleIO", "deprecated in v1.16, non-functional in v1.22+");
        all.put("flocker", "deprecated in v1.22, non-functional in v1.25+");
        all.put("storageos", "deprecated in v1.22, non-functional in v1.25+");
        all.put("quobyte", "deprecated in v1.22, non-functional in v1.25+");
        all.put("glusterfs", "deprecated in v1.25, non-functional in v1.26+");
        all.put("cephfs", "deprecated in v1.28, non-functional in v1.31+");
        all.put("rbd", "deprecated in v1.28, non-functional in v1.31+");
        return all;
    }

    private static void checkOverlaps(Field volume, Consumer<String> warn) {
        String name = Json.quote(volume.get("name").text());
        Field configMap = volume.get("configMap");
        Field secret = volume.get("secret");
        if (configMap.isPresent()) {
            checkOverlaps(
                    itemPaths(configMap, ""),
                    name,
                    "ConfigMap " + Json.quote(configMap.get("name").text()),
                    warn);
        }
        if (secret.isPresent()) {
            checkOverlaps(
                    itemPaths(secret, ""),
                    name,
                    "Secret " + Json.quote(secret.get("secretName").text()),
                    warn);
        }
        checkOverlaps(itemPaths(volume.get("downwardAPI"), ""), name, "DownwardAPI", warn);
        List<ProjectedPath> projected = new ArrayList<>();
        for (Field source : volume.get("projected").get("sources").items()) {
            if (source.size() == 0) {
                warn.accept("volume " + name + " (Projected) has no sources provided");
            }
            projected.addAll(projectedPaths(source));
        }
        checkOverlaps(projected, name, "Projected", warn);
    }

    private static List<ProjectedPath> projectedPaths(Field source) {
        List<ProjectedPath> all = new ArrayList<>();
        Field configMap = source.get("configMap");
        Field secret = source.get("secret");
        if (configMap.isPresent()) {
            all.addAll(itemPaths(
                    configMap, "ConfigMap " + Json.quote(configMap.get("name").text())));
        }
        if (secret.isPresent()) {
            all.addAll(
                    itemPaths(secret, "Secret " + Json.quote(secret.get("name").text())));
        }
        all.addAll(itemPaths(source.get("downwardAPI"), "DownwardAPI"));
        Field token = source.get("serviceAccountToken");
        if (token.isPresent()) {
            all.add(toProjectedPath(token, "ServiceAccountToken"));
        }
        Field bundle = source.get("clusterTrustBundle");
        if (bundle.isPresent()) {
            String name = bundle.get("name").isPresent()
                    ? bundle.get("name").text()
                    : bundle.get("signerName").text();
            all.add(toProjectedPath(bundle, "ClusterTrustBundle " + Json.quote(name)));
        }
        return all;
    }

    private static List<ProjectedPath> itemPaths(Field source, String sourceName) {
        return source.get("items").items().stream()
                .map(item -> toProjectedPath(item, sourceName))
                .toList();
    }

    private static ProjectedPath toProjectedPath(Field item, String source) {
        return new ProjectedPath(
                TRAILING_SLASHES_PATTERN.matcher(item.get("path").text()).replaceAll(""), source);
    }

    private static void checkOverlaps(
            List<ProjectedPath> paths, String volume, String sourceName, Consumer<String> warn) {
        for (int i = 0; i < paths.size(); i++) {
            for (ProjectedPath before : paths.subList(0, i)) {
                if (paths.get(i).overlaps(before)) {
                    warn.accept("volume " + volume + " (" + sourceName + "): overlapping paths: " + paths.get(i)
                            + " with " + before);
                }
            }
        }
    }
}
