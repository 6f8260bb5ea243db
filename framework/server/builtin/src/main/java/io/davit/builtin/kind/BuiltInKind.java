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
 * One version of a built-in kind with everything that is special to it, as the package of its family declares it. Its fields come from
 * Kubernetes' published types, or from {@link Declaration#field}.
 *
 * @param stored the version of the resource in which its objects are stored
 * @param converter between this version and the stored one
 */
public record BuiltInKind(
        ResourceDefinition definition, Strategy strategy, GroupVersionResource stored, Converter converter) {

    /**
     * Begins a declaration: a kind in the whole cluster that has all verbs.
     *
     * @param apiVersion such as {@code apps/v1}
     * @param resource the plural name, as in paths
     */
    public static Declaration of(String apiVersion, String kind, String resource) {
        return new Declaration(GroupVersion.parse(apiVersion).kind(kind), resource);
    }

    /** What is said of a kind so far. */
    public static final class Declaration {

        private static final Set<String> VERBS =
                Set.of("create", "delete", "deletecollection", "get", "list", "patch", "update", "watch");
        private static final Set<String> PART_VERBS = Set.of("get", "patch", "update");

        private final GroupVersionKind kind;
        private final ResourceDefinition.Builder definition;
        private GroupVersionResource stored;
        private Converter converter = Converter.IDENTITY;
        private MetadataChecks checks = MetadataChecks.USUAL;
        private final Map<String, String> fields = new LinkedHashMap<>();

        private Declaration(GroupVersionKind kind, String resource) {
            this.kind = kind;
            this.stored = kind.groupVersion().resource(resource);
            this.definition =
                    ResourceDefinition.builder(kind, resource).verbs(VERBS).schema(() -> BuiltInSchemas.of(kind));
        }

        /**
         * A field of a kind whose types Kubernetes does not publish.
         *
         * @param path such as {@code spec.size}; the objects on the way need no declaration
         * @param goType such as {@code int32}, {@code []string} or {@code io.k8s.api.core.v1.PodTemplateSpec}
         */
        public Declaration field(String path, String goType) {
            fields.put(path, goType);
            return this;
        }

        /** Its objects live in namespaces. */
        public Declaration namespaced() {
            definition.namespaced(true);
            return this;
        }

        public Declaration shortNames(String... names) {
            definition.shortNames(List.of(names));
            return this;
        }

        public Declaration categories(String... categories) {
            definition.categories(List.of(categories));
            return this;
        }

        /** The only verbs it has. */
        public Declaration verbs(String... verbs) {
            definition.verbs(Set.of(verbs));
            return this;
        }

        /** A subresource that shows and takes the object itself, such as {@code status}. */
        public Declaration part(String name) {
            definition.subresource(new Subresource(name, kind, false, PART_VERBS));
            return this;
        }

        /** The subresource with the number of replicas. */
        public Declaration scale() {
            return part("scale", "autoscaling/v1", "Scale", PART_VERBS.toArray(String[]::new));
        }

        /** A subresource with a kind and verbs of its own. */
        public Declaration part(String name, String apiVersion, String partKind, String... verbs) {
            GroupVersion version = GroupVersion.parse(apiVersion);
            boolean foreign = !version.equals(kind.groupVersion());
            definition.subresource(new Subresource(name, version.kind(partKind), foreign, Set.of(verbs)));
            return this;
        }

        /** Fields that field selectors may name, in the form of {@link SelectableField#parse}. */
        public Declaration selectable(String... fields) {
            definition.selectableFields(
                    Arrays.stream(fields).map(SelectableField::parse).toList());
            return this;
        }

        /** What {@code kubectl get} shows of it; without, its name and creation time. */
        public Declaration columns(Supplier<TablePrinter> columns) {
            definition.table(columns);
            return this;
        }

        /** PUT on a missing name creates. */
        public Declaration createdByPut() {
            definition.createdByPut(true);
            return this;
        }

        /** PUT needs a resourceVersion. */
        public Declaration needsVersion() {
            definition.needsVersion(true);
            return this;
        }

        /** A DELETE that removes the object answers with it, instead of with a Status. */
        public Declaration answersWithDeleted() {
            definition.answersWithDeleted(true).documentsDeleted(true);
            return this;
        }

        /** OpenAPI says that a DELETE answers with a Status, whatever it does. */
        public Declaration documentsStatusOfDeletion() {
            definition.documentsDeleted(false);
            return this;
        }

        /** How often the metadata of an update is checked: see {@link MetadataChecks}. */
        public Declaration metadataChecks(int changes, int wholes, int finalizers) {
            checks = new MetadataChecks(checks.turn(), changes, wholes, finalizers);
            return this;
        }

        /** When the metadata of a new object is checked. */
        public Declaration metadataTurn(MetadataChecks.Turn turn) {
            checks = new MetadataChecks(turn, checks.changes(), checks.wholes(), checks.finalizers());
            return this;
        }

        /** Its objects are stored in another version or group, under the same resource name. */
        public Declaration storedAs(String apiVersion, Converter between) {
            stored = GroupVersion.parse(apiVersion).resource(stored.resource());
            converter = between;
            return hashedAs(apiVersion);
        }

        /** The version that discovery's storage version hash stands for, where upstream stores objects in another than this. */
        public Declaration hashedAs(String apiVersion) {
            definition.hashedAs(GroupVersion.parse(apiVersion).kind(kind.kind()));
            return this;
        }

        /** What every use of it is warned of. */
        public Declaration deprecated(String warning) {
            definition.deprecationWarning(warning);
            return this;
        }

        /** Ends the declaration of a kind with rules of its own. */
        public BuiltInKind rules(Strategy strategy) {
            return new BuiltInKind(build(), strategy, stored, converter);
        }

        /** Ends the declaration of a kind without rules of its own. */
        public BuiltInKind plain() {
            ResourceDefinition built = build();
            return new BuiltInKind(built, GenericStrategy.of(built), stored, converter);
        }

        private ResourceDefinition build() {
            if (!fields.isEmpty()) {
                TypeTable.get().declare(kind, fields);
            }
            return definition.metadataChecks(checks).build();
        }
    }
}
