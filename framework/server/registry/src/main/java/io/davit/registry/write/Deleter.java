package io.davit.registry.write;

import io.davit.kinds.DeletionRules;
import io.davit.model.GroupResource;
import io.davit.model.concurrent.Concurrently;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.registry.admission.AdmissionChain;
import io.davit.registry.admission.Attributes;
import io.davit.registry.admission.Operation;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.watchcache.StoredJson;
import io.davit.storage.Outcome;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/** Deletes objects as {@link DeletionPlan} decides. */
public final class Deleter {

    private static final int MAX_CONFLICT_RETRIES = 100;

    /** The concurrency of a deletecollection. Concurrent deletes share commits, but more would delay other clients. */
    private static final int DELETE_COLLECTION_CONCURRENCY = 2;

    private final AdmissionChain admissionChain;
    private final Map<GroupResource, WriteHook> hooks;
    private final RevisionAuthors revisionAuthors;
    private final Clock clock;

    public Deleter(
            AdmissionChain admissionChain,
            Map<GroupResource, WriteHook> hooks,
            RevisionAuthors revisionAuthors,
            Clock clock) {
        this.admissionChain = admissionChain;
        this.hooks = hooks;
        this.revisionAuthors = revisionAuthors;
        this.clock = clock;
    }

    /** Returns a deleter that skips admission, for deletes that were admitted as another request. */
    public Deleter withoutAdmission() {
        return new Deleter(AdmissionChain.NONE, hooks, revisionAuthors, clock);
    }

    public DeleteResult delete(ResourceTarget target, DeleteRequest deletion, WriteOptions options) {
        warnAboutDefaultPropagation(target, deletion, options);
        return delete(target, target.name(), deletion, options);
    }

    /** Removes an object whose stored value is unreadable, and so bypasses admission, finalizers and hooks. */
    public DeleteResult deleteUnreadable(ResourceTarget target) {
        CachedObject current = target.servedVersion().storage().cache().get(target.key());
        if (current == null) {
            throw ApiException.notFound(target.groupResource(), target.name());
        }
        if (current.isReadable()) {
            throw ApiException.badRequest(
                    "ignoreStoreReadErrorWithClusterBreakingPotential is exclusively used to delete"
                            + " corrupt object(s), try again by removing this option");
        }
        return switch (target.servedVersion()
                .storage()
                .store()
                .compareAndSet(current.key(), current.revision(), null)) {
            case Outcome.Committed done -> new DeleteResult(target.name(), "", null, true);
            case Outcome.Stale stale ->
                throw ApiException.conflict(
                        target.groupResource(), target.name(), "the object was modified concurrently; try again");
        };
    }

    /** Deletes an object. {@code name} is the name in the request, which is empty for a deletecollection. */
    private DeleteResult delete(ResourceTarget target, String name, DeleteRequest deletion, WriteOptions options) {
        CachedObject current = target.servedVersion().storage().cache().get(target.key());
        warnAboutDefaultPropagation(target, deletion, options);
        for (int attempt = 0; attempt < MAX_CONFLICT_RETRIES; attempt++) {
            if (current == null) {
                throw ApiException.notFound(target.groupResource(), target.name());
            }
            ObjectNode old = target.servedVersion().codec().storedToWorking(current.tree());
            checkPrecondition(target, deletion.precondition(), old);
            Attributes attributes = options.attributes(Operation.DELETE, target, name, null, old);
            admissionChain.admit(attributes);
            admissionChain.validate(attributes);
            options.deadline().throwIfExpired();
            DeletionPlan plan = DeletionPlan.of(old, deletionRules(target), deletion, clock.instant());
            switch (executePlan(target, current, old, plan, options)) {
                case Done done -> {
                    return done.response();
                }
                case Conflict conflict -> current = CachedObject.of(conflict.stale());
            }
        }
        throw ApiException.conflict(
                target.groupResource(),
                target.name(),
                "the object is being modified too frequently to delete it; try again");
    }

    private static DeletionRules deletionRules(ResourceTarget target) {
        return DeletionRules.of(target.servedVersion().strategy());
    }

    private static void checkPrecondition(ResourceTarget target, Precondition precondition, ObjectNode old) {
        if (deletionRules(target).marksDeletedWithoutGracePeriod()) {
            precondition.checkUid(old, target.groupResource(), target.name());
        } else {
            precondition.check(old, target.servedVersion().definition().kind(), target.name());
        }
    }

    /**
     * Warns about the kind's default deletion behavior if the request does not specify one, even if there is nothing to
     * delete.
     */
    private static void warnAboutDefaultPropagation(
            ResourceTarget target, DeleteRequest deletion, WriteOptions options) {
        String warning = deletionRules(target).defaultDeletionWarning();
        if (deletion.propagation() == null && !warning.isEmpty()) {
            options.warn().accept(warning);
        }
    }

    /** Deletes each of the objects that still exists. */
    public void deleteAll(
            ResourceTarget collection, List<CachedObject> objects, DeleteRequest deletion, WriteOptions options) {
        warnAboutDefaultPropagation(collection, deletion, options);
        Concurrently.map(
                objects,
                DELETE_COLLECTION_CONCURRENCY,
                object -> deleteIfPresent(collection, object, deletion, options));
    }

    /** Returns whether the object still existed. */
    private boolean deleteIfPresent(
            ResourceTarget collection, CachedObject object, DeleteRequest deletion, WriteOptions options) {
        ServedVersion servedVersion = collection.servedVersion();
        ResourceTarget one =
                ResourceTarget.of(servedVersion, servedVersion.storage().namespaceOf(object.key()), object.name());
        try {
            delete(one, "", deletion, options);
            return true;
        } catch (ApiException e) {
            if (e.code() != 404) {
                throw e;
            }
            return false;
        }
    }

    private Result executePlan(
            ResourceTarget target, CachedObject current, ObjectNode old, DeletionPlan plan, WriteOptions options) {
        return switch (plan) {
            case DeletionPlan.NoOp leave -> new Done(toResult(target, old, render(target, current)));
            case DeletionPlan.Remove remove -> remove(target, current, old, options);
            case DeletionPlan.Mark mark -> markForDeletion(target, current, mark.marked(), options);
            case DeletionPlan.MarkAndRemove both -> {
                Result marked = markForDeletion(target, current, both.marked(), options);
                if (options.dryRun() || !(marked instanceof Done)) {
                    yield marked;
                }
                CachedObject now = target.servedVersion().storage().cache().get(target.key());
                yield now == null ? marked : remove(target, now, both.marked(), options);
            }
        };
    }

    private Result markForDeletion(
            ResourceTarget target, CachedObject current, ObjectNode marked, WriteOptions options) {
        ServedVersion servedVersion = target.servedVersion();
        if (options.dryRun()) {
            byte[] json = WriteResponses.renderExisting(servedVersion, marked, Long.toString(current.revision()));
            return new Done(toResult(target, marked, json));
        }
        byte[] bytes =
                Json.bytes(StoredJson.inStorageOrder(servedVersion.codec().workingToStored(marked.deepCopy())));
        return switch (revisionAuthors.compareAndSet(
                servedVersion.storage().store(), current.key(), current.revision(), bytes, options)) {
            case Outcome.Committed done ->
                new Done(toResult(
                        target, marked, WriteResponses.renderStored(servedVersion, marked, bytes, done.revision())));
            case Outcome.Stale stale -> new Conflict(stale);
        };
    }

    private Result remove(ResourceTarget target, CachedObject current, ObjectNode old, WriteOptions options) {
        boolean returnsObject = target.servedVersion().definition().returnsDeletedObject();
        long revision = current.revision();
        if (!options.dryRun()) {
            Outcome outcome = revisionAuthors.compareAndSet(
                    target.servedVersion().storage().store(), current.key(), current.revision(), null, options);
            if (outcome instanceof Outcome.Stale stale) {
                return new Conflict(stale);
            }
            if (outcome instanceof Outcome.Committed committed) {
                revision = committed.revision();
            }
            hooks.getOrDefault(target.groupResource(), WriteHook.NONE).afterDelete(old);
        }
        byte[] json = returnsObject
                ? WriteResponses.renderExisting(target.servedVersion(), old, Long.toString(revision))
                : null;
        return new Done(new DeleteResult(target.name(), Meta.of(old).uid(), json, true));
    }

    private static byte[] render(ResourceTarget target, CachedObject object) {
        return target.servedVersion().render(object);
    }

    private static DeleteResult toResult(ResourceTarget target, ObjectNode object, byte[] json) {
        return new DeleteResult(target.name(), Meta.of(object).uid(), json, false);
    }

    private sealed interface Result {}

    private record Done(DeleteResult response) implements Result {}

    private record Conflict(Outcome.Stale stale) implements Result {}
}
