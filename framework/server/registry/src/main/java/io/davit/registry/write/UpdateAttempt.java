package io.davit.registry.write;

import io.davit.kinds.DeletionRules;
import io.davit.kinds.FirstUpdateStrategy;
import io.davit.kinds.Strategy;
import io.davit.model.GroupResource;
import io.davit.model.error.ApiException;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.patch.managed.ManagedFields;
import io.davit.registry.admission.Attributes;
import io.davit.registry.admission.Operation;
import io.davit.registry.meta.ObjectMetaValidation;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.VersionCodec;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.watchcache.StoredJson;
import io.davit.storage.Outcome;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** One attempt to update an object. */
final class UpdateAttempt extends WriteSteps {

    static final String CONFLICT_MESSAGE =
            "the object has been modified; please apply your changes to the latest version and try again";
    private static final List<String> SYSTEM_FIELDS = List.of("uid", "deletionTimestamp", "deletionGracePeriodSeconds");

    private final CachedObject current;
    private final ObjectNode old;
    private final boolean isPut;
    private final @Nullable SubresourceView subresourceView;
    private boolean unchanged;

    private UpdateAttempt(
            WriteContext context,
            UpdateRequest request,
            Strategy strategy,
            CachedObject current,
            ObjectNode old,
            ObjectNode object) {
        super(context, request.target(), strategy, object, old, request.options());
        this.current = current;
        this.old = old;
        this.isPut = request.isPut();
        this.subresourceView = request.subresourceView();
    }

    /** Computes the new object from the current one. */
    static UpdateAttempt of(WriteContext context, UpdateRequest request, Strategy strategy, CachedObject current) {
        ResourceTarget target = request.target();
        VersionCodec codec = target.servedVersion().codec();
        ObjectNode old = codec.storedToWorking(current.tree());
        request.precondition().check(old, target.servedVersion().definition().kind(), target.name());
        ObjectNode changed =
                request.updater().apply(codec.workingToServed(old.deepCopy())).object();
        return new UpdateAttempt(context, request, strategy, current, old, codec.servedToWorking(changed));
    }

    /** Checks the resourceVersion, UID, name and namespace that the client sent. */
    @Override
    void checkIdentityAndPreconditions() {
        OwnerReferences.dropDuplicates(object, isPut, options.warn());
        Meta sent = Meta.of(object);
        requireNamespace(target, sent);
        if (isPut && !sent.uid().isEmpty() && !sent.uid().equals(Meta.of(old).uid())) {
            throw uidConflictError(target, sent.uid(), Meta.of(old).uid());
        }
        String version = sent.resourceVersion();
        if (version.isEmpty() || version.equals("0")) {
            requireUnconditionalUpdateAllowed();
        } else if (!version.equals(Long.toString(current.revision()))) {
            throw ApiException.conflict(target.groupResource(), target.name(), CONFLICT_MESSAGE);
        }
    }

    static ApiException uidConflictError(ResourceTarget target, String sent, String actual) {
        return ApiException.conflict(
                target.groupResource(),
                target.name(),
                "StorageError: invalid object, Code: 4, Key: " + target.key()
                        + ", ResourceVersion: 0, AdditionalErrorMsg: Precondition failed: UID in precondition: " + sent
                        + ", UID in object meta: " + actual);
    }

    private void requireUnconditionalUpdateAllowed() {
        if (servedVersion.definition().requiresResourceVersion()) {
            FieldErrors errors = new FieldErrors();
            errors.invalid(FieldPath.of("metadata", "resourceVersion"), 0, "must be specified for an update");
            GroupResource resource = target.groupResource();
            throw ApiException.invalid(resource.group(), resource.resource(), target.name(), errors.causes());
        }
    }

    @Override
    void runMutatingAdmission() {
        Attributes attributes = attributes();
        context.admissionChain().admit(attributes);
        mergeIntoParent(attributes.object());
        requireNamespace(target, Meta.of(object));
    }

    /** Copies admission's changes to the subresource object back into its parent. */
    private void mergeIntoParent(@Nullable ObjectNode subresourceObject) {
        if (subresourceView == null || subresourceObject == null) {
            return;
        }
        ObjectNode parent = codec.workingToServed(object.deepCopy());
        if (!subresourceObject.equals(subresourceView.extractFrom(parent))) {
            subresourceView.mergeInto(parent, subresourceObject);
            ObjectNode working = codec.servedToWorking(parent);
            object.removeAll();
            object.setAll(working);
        }
    }

    /** Carries over the server-generated metadata, which clients may omit. */
    @Override
    void fillSystemMetadata() {
        ObjectNode newMetadata = Meta.of(object).node();
        ObjectNode oldMetadata = Meta.of(old).node();
        for (String field : SYSTEM_FIELDS) {
            if (!newMetadata.has(field) && oldMetadata.has(field)) {
                newMetadata.set(field, oldMetadata.get(field));
            }
        }
        // an unconditional update gets the current resourceVersion, which validating admission then sees
        Meta meta = Meta.of(object);
        if (meta.resourceVersion().isEmpty() || meta.resourceVersion().equals("0")) {
            meta.resourceVersion(Long.toString(current.revision()));
        }
        if (oldMetadata.has("deletionTimestamp")) {
            newMetadata.set("deletionTimestamp", oldMetadata.get("deletionTimestamp"));
        }
        for (String field : List.of("creationTimestamp", "generation")) {
            JsonNode value = oldMetadata.get(field);
            if (value == null) {
                newMetadata.remove(field);
            } else {
                newMetadata.set(field, value);
            }
        }
    }

    @Override
    void prepareForWrite() {
        strategy.prepareForUpdate(object, old);
    }

    @Override
    void validate(FieldErrors errors) {
        ObjectMetaValidation.validateUpdate(object, old, servedVersion.definition(), strategy, errors);
        strategy.validateUpdate(object, old, errors);
    }

    @Override
    Outcome compareAndSet() {
        unchanged = isUnchanged()
                && (options.dryRun() || !servedVersion.storage().store().isOutdated(current.key()));
        if (unchanged || options.dryRun()) {
            return new Outcome.Committed(current.revision());
        }
        boolean deletes = completesDeletion();
        if (!deletes) {
            context.sizeLimits().checkUpdate(storedBytes, options);
        }
        Outcome outcome = deletes || reportsOnDeletion()
                ? write(current.key(), current.revision(), deletes ? null : storedBytes)
                : writeWithinLimits(target, current);
        if (deletes && outcome instanceof Outcome.Committed) {
            context.hookFor(target).afterDelete(object);
        }
        return outcome;
    }

    /** A controller may have to write the status before it removes its finalizer, which frees memory. */
    private boolean reportsOnDeletion() {
        return Meta.of(old).isTerminating() && target.subresource().equals("status");
    }

    /** Returns whether this update removes the last finalizer of a terminating object. */
    private boolean completesDeletion() {
        Meta meta = Meta.of(object);
        Long grace = meta.deletionGracePeriodSeconds();
        return meta.isTerminating()
                && meta.finalizers().isEmpty()
                && (grace == null || grace == 0)
                && DeletionRules.of(servedVersion.strategy()).shouldDeleteDuringUpdate(object);
    }

    private boolean isUnchanged() {
        if (storedBytes.length != StoredJson.lengthWithoutRevision(current.size(), current.revision())) {
            return false; // fast path that avoids parsing the stored object
        }
        ObjectNode stored = current.tree();
        Meta.of(stored).resourceVersion("");
        boolean created = current.revision() == current.createRevision();
        if (created
                && servedVersion.strategy() instanceof FirstUpdateStrategy kind
                && kind.requiresWriteOnFirstUpdate(stored)) {
            return false;
        }
        return ManagedFields.differOnlyInTimes(stored, Json.parseObject(storedBytes));
    }

    @Override
    void afterStore() {
        if (target.subresource().isEmpty()) {
            context.hookFor(target).afterUpdate(object, old);
        }
    }

    /** For a subresource with a kind of its own, admission sees the subresource object. */
    @Override
    Attributes attributes() {
        return subresourceView == null
                ? options.attributes(Operation.UPDATE, target, object, old)
                : options.attributes(
                        Operation.UPDATE,
                        target,
                        extractSubresource(subresourceView, object),
                        extractSubresource(subresourceView, old));
    }

    private ObjectNode extractSubresource(SubresourceView view, ObjectNode parent) {
        return view.extractFrom(codec.workingToServed(parent.deepCopy()));
    }

    WriteResult toResult(long revision) {
        byte[] json;
        // kube-apiserver drops selfLink in its storage layer, which a dry run does not reach.
        if (unchanged && !(options.dryRun() && object.path("metadata").has("selfLink"))) {
            json = servedVersion.render(current);
        } else if (options.dryRun()) {
            json = WriteResponses.renderWithoutStoring(servedVersion, object, storedBytes, Long.toString(revision));
        } else if (completesDeletion()) {
            // an object that an update deletes keeps its last stored resourceVersion
            json = WriteResponses.renderWithoutStoring(
                    servedVersion, object, storedBytes, Long.toString(current.revision()));
        } else {
            json = WriteResponses.renderStored(servedVersion, object, storedBytes, revision);
        }
        return new WriteResult(json, false);
    }
}
