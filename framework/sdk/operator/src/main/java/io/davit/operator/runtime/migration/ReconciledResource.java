package io.davit.operator.runtime.migration;

import io.davit.operator.client.ApiResource;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A kind whose CRD the application ships, in the version that it reconciles.
 *
 * @param servedApiVersions according to this release's CRD, which the application may not be permitted to read
 */
public record ReconciledResource(ApiResource resource, Set<String> servedApiVersions) {

    /** Parses a line that the build has written, such as {@code example.org v2 notes Note Namespaced v1 v2}. */
    public static ReconciledResource parse(String line) {
        String[] words = line.split(" ", -1);
        return new ReconciledResource(
                new ApiResource(words[0], words[1], words[2], words[3], words[4].equals("Namespaced"), Set.of()),
                Stream.of(words)
                        .skip(5)
                        .map(version -> words[0] + "/" + version)
                        .collect(Collectors.toSet()));
    }

    public String crdName() {
        return resource.plural() + "." + resource.group();
    }
}
