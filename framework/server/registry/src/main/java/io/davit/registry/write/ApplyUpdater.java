package io.davit.registry.write;

import io.davit.model.error.ApiException;
import io.davit.model.meta.Meta;
import io.davit.patch.managed.ManagedFields;
import io.davit.patch.managed.Manager;
import io.davit.patch.managed.Versions;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.Decoded;
import io.davit.registry.resource.VersionCodec;
import tools.jackson.databind.node.ObjectNode;

/**
 * Server-side apply: merges the applied configuration into the current object and updates its managed fields. Creates
 * the object if it does not exist, except through a subresource.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/server-side-apply/">Server-side apply</a>
 */
final class ApplyUpdater implements ObjectUpdater {

    private final ResourceTarget target;
    private final AppliedBody body;
    private final boolean force;
    private final WriteOptions options;
    private final Versions versions;
    private final String timestamp;
    private boolean strictErrorsReported;

    ApplyUpdater(
            ResourceTarget target,
            AppliedBody body,
            boolean force,
            WriteOptions options,
            Versions versions,
            String timestamp) {
        this.target = target;
        this.body = body;
        this.force = force;
        this.options = options;
        this.versions = versions;
        this.timestamp = timestamp;
    }

    @Override
    public boolean createsIfMissing() {
        return target.subresource().isEmpty();
    }

    @Override
    public Decoded apply(ObjectNode existing) {
        VersionCodec codec = target.servedVersion().codec();
        var kind = target.servedVersion().definition().kind();
        body.requireKind(kind);
        Manager applier = Manager.applier(options.fieldManager(), kind.apiVersion(), target.subresource());
        ObjectNode merged =
                ManagedFields.apply(existing, body.object(), codec.emptyObject(), versions, applier, force, timestamp);
        if (!strictErrorsReported) {
            strictErrorsReported = true;
            body.reportStrictErrors(options);
        }
        ObjectNode object = codec.decodeApplied(merged).object();
        validateUidAndName(existing, object);
        return Decoded.withoutErrors(object);
    }

    private void validateUidAndName(ObjectNode existing, ObjectNode object) {
        Meta meta = Meta.of(object);
        if (Meta.of(existing).uid().isEmpty() && !meta.uid().isEmpty()) {
            throw ApiException.conflict(
                    target.groupResource(),
                    target.name(),
                    "uid mismatch: the provided object specified uid " + meta.uid()
                            + ", and no existing object was found");
        }
        ObjectUpdaters.requireNameMatchesUrl(target, object);
    }
}
