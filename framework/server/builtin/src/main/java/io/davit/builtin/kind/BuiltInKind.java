package io.davit.builtin.kind;

import io.davit.kinds.Converter;
import io.davit.kinds.MetadataChecks;
import io.davit.kinds.ResourceDefinition;
import io.davit.kinds.SelectableField;
import io.davit.kinds.Strategy;
import io.davit.kinds.Subresource;
import io.davit.kinds.table.TablePrinter;
import io.davit.kinds.type.BuiltInSchemas;
import io.davit.kinds.type.TypeTable;
import io.davit.model.GroupVersion;
import io.davit.model.GroupVersionKind;
import io.davit.model.GroupVersionResource;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * One version of a built-in kind, with its resource definition, strategy and converter. Its fields come from
 * Kubernetes' published types, or from {@link KindBuilder#field}.
 *
 * @param storageVersion the resource version in which its objects are stored
 * @param converter converts between this version and the storage version
 */
public record BuiltInKind(
        ResourceDefinition definition, Strategy strategy, GroupVersionResource storageVersion, Converter converter) {

    /**
     * Starts a declaration. By default, the kind is cluster-scoped and supports all verbs.
     *
     * @param apiVersion such as {@code apps/v1}
     * @param resource the plural name used in URLs
     */
    public static KindBuilder of(String apiVersion, String kind, String resource) {
        return new KindBuilder(GroupVersion.parse(apiVersion).kind(kind), resource);
    }

    /** The builder of a {@link BuiltInKind}. */
    public static final class KindBuilder {

        private static final Set<String> DEFAULT_VERBS =
                Set.of("create", "delete", "deletecollection", "get", "list", "patch", "update", "watch");
        private static final Set<String> SUBRESOURCE_VERBS = Set.of("get", "patch", "update");

        private final GroupVersionKind kind;
        private final ResourceDefinition.Builder definition;
        private GroupVersionResource storageVersion;
        private Converter converter = Converter.IDENTITY;
        private MetadataChecks.Timing metadataTiming = MetadataChecks.DEFAULT.timing();
        private int immutabilityCheckCount = MetadataChecks.DEFAULT.immutabilityCheckCount();
        private int fullCheckCount = MetadataChecks.DEFAULT.fullCheckCount();
        private int finalizerCheckCount = MetadataChecks.DEFAULT.finalizerCheckCount();
        private final Map<String, String> fields = new LinkedHashMap<>();

        private KindBuilder(GroupVersionKind kind, String resource) {
            this.kind = kind;
            this.storageVersion = kind.groupVersion().resource(resource);
            this.definition = ResourceDefinition.builder(kind, resource)
                    .verbs(DEFAULT_VERBS)
                    .schema(() -> BuiltInSchemas.schemaFor(kind));
        }

        /**
         * Declares a field, for a kind whose types Kubernetes does not publish.
         *
         * @param path such as {@code spec.size}; parent objects are declared implicitly
         * @param goType such as {@code int32}, {@code []string} or {@code io.k8s.api.core.v1.PodTemplateSpec}
         */
        public KindBuilder field(String path, String goType) {
            fields.put(path, goType);
            return this;
        }

        /** Makes the kind namespaced. */
        public KindBuilder namespaced() {
            definition.namespaced(true);
            return this;
        }

        public KindBuilder shortNames(String... names) {
            definition.shortNames(List.of(names));
            return this;
        }

        public KindBuilder categories(String... categories) {
            definition.categories(List.of(categories));
            return this;
        }

        /** Restricts the kind to these verbs. */
        public KindBuilder verbs(String... verbs) {
            definition.verbs(Set.of(verbs));
            return this;
        }

        /** Adds a subresource that reads and writes the object's own kind, such as {@code status}. */
        public KindBuilder subresource(String name) {
            definition.subresource(new Subresource(name, kind, false, SUBRESOURCE_VERBS));
            return this;
        }

        /** Adds the {@code scale} subresource. */
        public KindBuilder scale() {
            return subresource("scale", "autoscaling/v1", "Scale", SUBRESOURCE_VERBS.toArray(String[]::new));
        }

        /** Adds a subresource with its own kind and verbs. */
        public KindBuilder subresource(String name, String apiVersion, String subresourceKind, String... verbs) {
            GroupVersion version = GroupVersion.parse(apiVersion);
            boolean foreign = !version.equals(kind.groupVersion());
            definition.subresource(new Subresource(name, version.kind(subresourceKind), foreign, Set.of(verbs)));
            return this;
        }

        /** Declares the fields that field selectors support, in the syntax of {@link SelectableField#parse}. */
        public KindBuilder selectableFields(String... fields) {
            definition.selectableFields(
                    Arrays.stream(fields).map(SelectableField::parse).toList());
            return this;
        }

        /** Sets the columns for {@code kubectl get}. The default is the name and the creation time. */
        public KindBuilder columns(Supplier<TablePrinter> columns) {
            definition.tablePrinter(columns);
            return this;
        }

        /** Allows PUT to create an object that does not exist. */
        public KindBuilder allowCreateOnUpdate() {
            definition.allowCreateOnUpdate(true);
            return this;
        }

        /** Requires a {@code resourceVersion} in PUT requests. */
        public KindBuilder requiresResourceVersion() {
            definition.requiresResourceVersion(true);
            return this;
        }

        /** Makes a DELETE that removes the object return it instead of a Status. */
        public KindBuilder returnsDeletedObject() {
            definition.returnsDeletedObject(true).openApiReturnsDeletedObject(true);
            return this;
        }

        /** Makes OpenAPI declare a Status as the DELETE response, regardless of the actual response. */
        public KindBuilder documentsDeleteAsStatus() {
            definition.openApiReturnsDeletedObject(false);
            return this;
        }

        /** Sets {@link MetadataChecks#immutabilityCheckCount()}. */
        public KindBuilder immutabilityChecks(int count) {
            immutabilityCheckCount = count;
            return this;
        }

        /** Sets {@link MetadataChecks#fullCheckCount()}. */
        public KindBuilder fullMetadataChecks(int count) {
            fullCheckCount = count;
            return this;
        }

        /** Sets {@link MetadataChecks#finalizerCheckCount()}. */
        public KindBuilder finalizerChecks(int count) {
            finalizerCheckCount = count;
            return this;
        }

        /** Sets when the metadata of a new object is validated. */
        public KindBuilder metadataTiming(MetadataChecks.Timing timing) {
            metadataTiming = timing;
            return this;
        }

        /** Stores the objects in another version or group, under the same resource name. */
        public KindBuilder storedAs(String apiVersion, Converter versionConverter) {
            storageVersion = GroupVersion.parse(apiVersion).resource(storageVersion.resource());
            converter = versionConverter;
            return storageVersionHashOf(apiVersion);
        }

        /**
         * Sets the version for discovery's storage version hash, if Kubernetes stores the kind in a different version.
         */
        public KindBuilder storageVersionHashOf(String apiVersion) {
            definition.storageVersionHashKind(GroupVersion.parse(apiVersion).kind(kind.kind()));
            return this;
        }

        /** Marks the version as deprecated, with a warning for every request. */
        public KindBuilder deprecated(String warning) {
            definition.deprecationWarning(warning);
            return this;
        }

        /** Builds the kind with its own strategy. */
        public BuiltInKind withStrategy(Strategy strategy) {
            return new BuiltInKind(build(), strategy, storageVersion, converter);
        }

        /** Builds the kind with the generic strategy. */
        public BuiltInKind withGenericStrategy() {
            ResourceDefinition built = build();
            return new BuiltInKind(built, GenericStrategy.of(built), storageVersion, converter);
        }

        private ResourceDefinition build() {
            if (!fields.isEmpty()) {
                TypeTable.get().registerKind(kind, fields);
            }
            return definition
                    .metadataChecks(new MetadataChecks(
                            metadataTiming, immutabilityCheckCount, fullCheckCount, finalizerCheckCount))
                    .build();
        }
    }
}
