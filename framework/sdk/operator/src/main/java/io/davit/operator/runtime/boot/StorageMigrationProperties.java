package io.davit.operator.runtime.boot;

import io.davit.operator.controller.Controller;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.conversion.Conversions;
import io.davit.operator.runtime.migration.ReconciledResource;
import io.davit.operator.runtime.migration.RemovedVersionCleaner;
import io.davit.operator.runtime.migration.StorageVersionMigrator;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.io.Resource;
import org.springframework.core.io.ResourceLoader;

/**
 * Configuration properties for the migration of stored objects.
 *
 * @param enabled Whether to rewrite custom resources in the storage version of their CRD, and then trim its
 *     status.storedVersions. Operators that watch only some namespaces just update managed fields and owner references.
 * @param crds Names of the CRDs to migrate. Defaults to those that the build plugin found to have several versions.
 */
@ConfigurationProperties("davit.operator.storage-migration")
record StorageMigrationProperties(
        @DefaultValue("true") boolean enabled, @Nullable Set<String> crds) {

    private static final Logger LOG = LoggerFactory.getLogger(StorageMigrationProperties.class);

    Stream<Controller> controllers(
            ResourceLoader resources, OperatorProperties operators, Conversions conversions, KubernetesJson json)
            throws IOException {
        if (!enabled) {
            return Stream.empty();
        }
        Set<String> multiVersion = crds != null ? crds : readGeneratedList(resources, "multi-version-crds.txt");
        boolean watchesAll = operators.namespaces().isEmpty()
                && operators.namespaceSelector().isEmpty();
        if (!watchesAll && !multiVersion.isEmpty()) {
            LOG.info(
                    "Stored objects of {} are not migrated, because only some namespaces are watched; before a version is removed, rewrite them and trim the CRD's status.storedVersions",
                    multiVersion);
        }
        Set<String> migrated = watchesAll ? multiVersion : Set.of();
        Map<String, ReconciledResource> others = new TreeMap<>();
        readGeneratedList(resources, "reconciled-resources.txt").stream()
                .map(ReconciledResource::parse)
                .filter(each -> !migrated.contains(each.crdName()))
                .forEach(each -> others.put(each.crdName(), each));
        return Stream.concat(
                migrated.isEmpty()
                        ? Stream.empty()
                        : Stream.of(new StorageVersionMigrator(migrated, conversions.crdNames(), json)),
                others.isEmpty()
                        ? Stream.empty()
                        : Stream.of(new RemovedVersionCleaner(others, operators.namespaces(), json)));
    }

    private static Set<String> readGeneratedList(ResourceLoader resources, String name) throws IOException {
        Resource generated = resources.getResource("classpath:META-INF/davit/" + name);
        return generated.exists()
                ? generated.getContentAsString(StandardCharsets.UTF_8).lines().collect(Collectors.toSet())
                : Set.of();
    }
}
