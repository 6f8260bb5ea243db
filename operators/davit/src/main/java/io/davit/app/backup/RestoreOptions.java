package io.davit.app.backup;

import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** The options that {@code davit backup restore} and {@code davit backup recover} share. */
final class RestoreOptions {

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAME",
            split = ",",
            description = "Restores only this namespace of the backup. Can be repeated.")
    private List<String> namespaces = List.of();

    @Option(
            names = "--exclude",
            paramLabel = "NAMES",
            split = ",",
            description =
                    "Leaves out these resources or volumes, such as ingresses.networking.k8s.io,volumes/shop/cache.")
    private List<String> excluded = List.of();

    @Option(
            names = "--map-storage-class",
            paramLabel = "FROM=TO",
            description = "Replaces a StorageClass. Can be repeated.")
    private Map<String, String> storageClassMapping = Map.of();

    @Option(
            names = "--map-registry",
            paramLabel = "FROM=TO",
            description = "Replaces an image registry, or a path in one. Can be repeated.")
    private Map<String, String> registryMapping = Map.of();

    @Option(
            names = "--prerequisite",
            paramLabel = "NAMES",
            split = ",",
            description =
                    "Starts these before the dumps, besides those that the Backup names: a database's operator such as deployments.apps/operators/postgres, namespaces/operators, or none.")
    private List<String> prerequisites = List.of();

    @Option(
            names = "--covered-volume",
            paramLabel = "NAMES",
            split = ",",
            description =
                    "Restores a dump instead of the files of these volumes, such as volumes/shop/data, if the run does not record which hold its database.")
    private List<String> coveredVolumes = List.of();

    List<String> namespaces() {
        return namespaces;
    }

    List<String> excluded() {
        return excluded;
    }

    Map<String, String> storageClassMapping() {
        return storageClassMapping;
    }

    Map<String, String> registryMapping() {
        return registryMapping;
    }

    List<String> prerequisites() {
        return prerequisites;
    }

    List<String> coveredVolumes() {
        return coveredVolumes;
    }
}
