package io.davit.registry.write;

import io.davit.model.GroupVersion;
import io.davit.model.error.ApiException;
import io.davit.patch.fields.FieldSet;
import io.davit.patch.managed.Versions;
import io.davit.patch.typed.Type;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.ServedVersion;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The versions of the kind being written. Versions in other groups are excluded even if they serve the same objects, as
 * with Events.
 */
record KindVersions(ResourceTarget target, Catalog catalog) implements Versions {

    /** A removed CRD version is treated like an unknown one: objects are not converted to it. */
    @Override
    public @Nullable Type type(String apiVersion) {
        ServedVersion servedVersion = findServedVersion(apiVersion);
        if (servedVersion == null && target.servedVersion().definition().isCustomResource()) {
            throw ApiException.badRequest("request to convert CR to an unserved version: " + apiVersion);
        }
        return servedVersion == null ? null : servedVersion.codec().type();
    }

    @Override
    public ObjectNode convert(ObjectNode object, String from, String to) {
        ServedVersion source = findServedVersion(from);
        ServedVersion destination = findServedVersion(to);
        if (source == null || destination == null) {
            throw ApiException.badRequest("cannot convert between unknown versions: " + from + ", " + to);
        }
        return source.codec().convert(object.deepCopy(), destination.codec());
    }

    @Override
    public FieldSet reset(String apiVersion) {
        boolean isRequestVersion =
                apiVersion.equals(target.servedVersion().definition().kind().apiVersion());
        return isRequestVersion || !target.servedVersion().definition().isCustomResource()
                ? ResetFields.forTarget(target)
                : new FieldSet();
    }

    private @Nullable ServedVersion findServedVersion(String apiVersion) {
        ServedVersion requestVersion = target.servedVersion();
        if (apiVersion.equals(requestVersion.definition().kind().apiVersion())) {
            return requestVersion;
        }
        int slash = apiVersion.indexOf('/');
        if (apiVersion.indexOf('/', slash + 1) > 0 && slash >= 0) {
            throw ApiException.badRequest("unexpected GroupVersion string: " + apiVersion);
        }
        String group = slash < 0 ? "" : apiVersion.substring(0, slash);
        if (!group.equals(requestVersion.groupResource().group())) {
            return null;
        }
        String version = apiVersion.substring(slash + 1);
        return catalog.find(new GroupVersion(group, version)
                .resource(requestVersion.groupResource().resource()));
    }
}
