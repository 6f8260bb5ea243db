package io.davit.kinds;

import io.davit.kinds.table.TablePrinter;
import io.davit.kinds.table.TablePrinters;
import io.davit.model.GroupResource;
import io.davit.model.GroupVersion;
import io.davit.model.GroupVersionKind;
import io.davit.model.GroupVersionResource;
import io.davit.schema.Schema;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Describes one version of a resource for discovery, storage and the REST endpoints. Built-in and custom resources use
 * the same class.
 */
public final class ResourceDefinition {

    private final Builder builder;
    private final GroupVersionResource resource;
    private volatile @Nullable TablePrinter tablePrinter;

    private ResourceDefinition(Builder builder) {
        this.builder = builder;
        this.resource = builder.kind.groupVersion().resource(builder.plural);
    }

    public static Builder builder(GroupVersionKind kind, String plural) {
        return new Builder(kind, plural);
    }

    public GroupVersionKind kind() {
        return builder.kind;
    }

    public GroupVersion groupVersion() {
        return builder.kind.groupVersion();
    }

    public GroupVersionResource resource() {
        return resource;
    }

    public GroupResource groupResource() {
        return resource.groupResource();
    }

    public String plural() {
        return builder.plural;
    }

    public String singular() {
        return builder.singular;
    }

    /** Returns the kind of a list, which is usually the kind followed by {@code List}. */
    public String listKind() {
        return builder.listKind;
    }

    public List<String> shortNames() {
        return builder.shortNames;
    }

    public List<String> categories() {
        return builder.categories;
    }

    public boolean namespaced() {
        return builder.namespaced;
    }

    /** Returns the supported verbs in alphabetical order. */
    public Set<String> verbs() {
        return builder.verbs;
    }

    public boolean supportsVerb(String verb) {
        return builder.verbs.contains(verb);
    }

    public Map<String, Subresource> subresources() {
        return builder.subresources;
    }

    public @Nullable Subresource subresource(String name) {
        return builder.subresources.get(name);
    }

    public List<SelectableField> selectableFields() {
        return builder.selectableFields;
    }

    /** Returns the printer for Table responses. */
    public TablePrinter tablePrinter() {
        TablePrinter cached = tablePrinter;
        if (cached == null) {
            cached = builder.tablePrinter.get();
            tablePrinter = cached;
        }
        return cached;
    }

    /** Returns whether PUT creates an object that does not exist. */
    public boolean allowCreateOnUpdate() {
        return builder.allowCreateOnUpdate;
    }

    /** Returns whether PUT requires a {@code resourceVersion}. */
    public boolean requiresResourceVersion() {
        return builder.requiresResourceVersion;
    }

    /** Returns whether a DELETE that removes the object returns it instead of a Status. */
    public boolean returnsDeletedObject() {
        return builder.returnsDeletedObject;
    }

    /** Returns whether OpenAPI declares the object as the DELETE response. */
    public boolean openApiReturnsDeletedObject() {
        return builder.openApiReturnsDeletedObject;
    }

    public MetadataChecks metadataChecks() {
        return builder.metadataChecks;
    }

    /** Returns the kind from which discovery's storage version hash is computed. */
    public GroupVersionKind storageVersionHashKind() {
        return builder.storageVersionHashKind;
    }

    /** Returns the schema of the object, which may be loaded lazily. */
    public Schema schema() {
        return builder.schema.get();
    }

    /** Returns the schema with descriptions, for OpenAPI. It may be reloaded on every call. */
    public Schema schemaWithDescriptions() {
        return builder.schemaWithDescriptions == null ? schema() : builder.schemaWithDescriptions.get();
    }

    /** Returns whether a CustomResourceDefinition defines the resource. */
    public boolean isCustomResource() {
        return builder.customResource;
    }

    /** Returns the warning for every request to this version; empty if it is not deprecated. */
    public String deprecationWarning() {
        return builder.deprecationWarning;
    }

    @Override
    public String toString() {
        return resource.toString();
    }

    /** A single-use builder. */
    public static final class Builder {

        private final GroupVersionKind kind;
        private final String plural;
        private String singular;
        private String listKind;
        private List<String> shortNames = List.of();
        private List<String> categories = List.of();
        private boolean namespaced;
        private Set<String> verbs = Set.of();
        private final Map<String, Subresource> subresources = new LinkedHashMap<>();
        private List<SelectableField> selectableFields = List.of();
        private Supplier<TablePrinter> tablePrinter = TablePrinters::createdAtPrinter;
        private boolean allowCreateOnUpdate;
        private boolean requiresResourceVersion;
        private boolean returnsDeletedObject;
        private boolean openApiReturnsDeletedObject;
        private MetadataChecks metadataChecks = MetadataChecks.DEFAULT;
        private GroupVersionKind storageVersionHashKind;
        private Supplier<Schema> schema = () -> Schema.builder().build();
        private @Nullable Supplier<Schema> schemaWithDescriptions;
        private boolean customResource;
        private String deprecationWarning = "";

        private Builder(GroupVersionKind kind, String plural) {
            this.kind = kind;
            this.plural = plural;
            this.storageVersionHashKind = kind;
            this.singular = kind.kind().toLowerCase(java.util.Locale.ROOT);
            this.listKind = kind.kind() + "List";
        }

        public Builder singular(String value) {
            singular = value;
            return this;
        }

        public Builder listKind(String value) {
            listKind = value;
            return this;
        }

        public Builder shortNames(List<String> values) {
            shortNames = List.copyOf(values);
            return this;
        }

        public Builder categories(List<String> values) {
            categories = List.copyOf(values);
            return this;
        }

        public Builder namespaced(boolean value) {
            namespaced = value;
            return this;
        }

        public Builder verbs(Set<String> values) {
            verbs = new TreeSet<>(values);
            return this;
        }

        public Builder subresource(Subresource value) {
            subresources.put(value.name(), value);
            return this;
        }

        public Builder selectableFields(List<SelectableField> values) {
            selectableFields = List.copyOf(values);
            return this;
        }

        public Builder tablePrinter(Supplier<TablePrinter> value) {
            tablePrinter = value;
            return this;
        }

        public Builder allowCreateOnUpdate(boolean value) {
            allowCreateOnUpdate = value;
            return this;
        }

        public Builder requiresResourceVersion(boolean value) {
            requiresResourceVersion = value;
            return this;
        }

        public Builder returnsDeletedObject(boolean value) {
            returnsDeletedObject = value;
            return this;
        }

        public Builder openApiReturnsDeletedObject(boolean value) {
            openApiReturnsDeletedObject = value;
            return this;
        }

        public Builder metadataChecks(MetadataChecks value) {
            metadataChecks = value;
            return this;
        }

        public Builder storageVersionHashKind(GroupVersionKind value) {
            storageVersionHashKind = value;
            return this;
        }

        public Builder schema(Supplier<Schema> value) {
            schema = value;
            return this;
        }

        /** Sets the schema with descriptions. Needed only if {@link #schema} has none. */
        public Builder schemaWithDescriptions(Supplier<Schema> value) {
            schemaWithDescriptions = value;
            return this;
        }

        public Builder customResource(boolean value) {
            customResource = value;
            return this;
        }

        public Builder deprecationWarning(String value) {
            deprecationWarning = value;
            return this;
        }

        public ResourceDefinition build() {
            return new ResourceDefinition(this);
        }
    }
}
