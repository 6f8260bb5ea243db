package io.davit.operator.runtime.boot;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.io.Resource;
import org.springframework.core.io.ResourceLoader;

/**
 * Configuration properties for the migration of stored objects.
 *
 * @param enabled Whether to rewrite custom resources in the storage version of their CRD, and then trim its
 *     status.storedVersions. Applies only if the operators watch all namespaces.
 * @param crds Names of the CRDs to migrate. Defaults to those that the build plugin found to have several versions.
 */
@ConfigurationProperties("davit.operator.storage-migration")
record StorageMigrationProperties(
        @DefaultValue("true") boolean enabled, @Nullable Set<String> crds) {

    Set<String> selectedCrds(ResourceLoader resources) throws IOException {
        if (!enabled) {
            return Set.of();
        }
        if (crds != null) {
            return crds;
        }
        Resource generated = resources.getResource("classpath:META-INF/davit/multi-version-crds.txt");
        return generated.exists()
                ? generated.getContentAsString(StandardCharsets.UTF_8).lines().collect(Collectors.toSet())
                : Set.of();
    }
}
