package io.davit.registry.write;

import io.davit.kinds.Strategy;
import io.davit.model.GroupResource;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.registry.admission.AdmissionChain;
import io.davit.registry.admission.Attributes;
import io.davit.registry.admission.Operation;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.Body;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.Decoded;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.resource.VersionCodec;
import io.davit.registry.watchcache.CachedObject;
import io.davit.storage.Outcome;
import java.time.Clock;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates and updates objects of every kind.
 *
 * <p>{@link WriteSteps} defines the steps of a write, which are retried on the latest revision after a conflict. No-op
 * updates are not stored.
 */
public final class Writer {

    private static final int MAX_GENERATE_NAME_ATTEMPTS = 8;
    private static final int MAX_CONFLICT_RETRIES = 100;

    private final WriteContext context;

    /**
     * @param hooks the write hooks by resource; entries may be added while no write is running
     */
    public Writer(
            AdmissionChain admission,
            Map<GroupResource, WriteHook> hooks,
            Catalog catalog,
            RevisionAuthors authors,
            Clock clock,
            RandomGenerator random) {
        this(new WriteContext(
                admission,
                hooks,
                new MetadataInitializer(clock, random),
                new FieldManagement(catalog),
                new SizeLimits(),
                new MemoryAdmission(catalog),
                authors));
    }

    private Writer(WriteContext context) {
        this.context = context;
    }

    /** Returns a writer that skips admission, for writes that were admitted as another request. */
    public Writer withoutAdmission() {
        return new Writer(new WriteContext(
                AdmissionChain.NONE,
                context.hooks(),
                context.metadataInitializer(),
                context.fieldManagement(),
                new SizeLimits(),
                context.memoryAdmission(),
                context.revisionAuthors()));
    }

    /** Rejects objects that exceed etcd's size limit from now on. */
    public void enforceEtcdSizeLimit() {
        context.sizeLimits().enforceEtcdLimit();
    }

    /** Stores a new object. */
    public WriteResult create(ResourceTarget target, Body body, WriteOptions options) {
        ServedVersion servedVersion = target.servedVersion();
        Decoded decoded = servedVersion.codec().decode(body);
        StrictDecoding.reportErrors(servedVersion.definition().kind(), decoded, options);
        return create(target, decoded.object(), options);
    }

    /** Decodes an object that is returned but never stored, such as a review, and records its field manager. */
    public ObjectNode decodeAndAdmit(ResourceTarget target, Body body, WriteOptions options) {
        VersionCodec codec = target.servedVersion().codec();
        Decoded decoded = codec.decode(body);
        StrictDecoding.reportErrors(target.servedVersion().definition().kind(), decoded, options);
        ObjectNode object = codec.servedToWorking(decoded.object());
        WriteSteps.requireNamespace(target, Meta.of(object));
        Attributes attributes = options.attributes(Operation.CREATE, target, object, null);
        context.admissionChain().admit(attributes);
        context.admissionChain().validate(attributes);
        context.fieldManagement()
                .updateManagedFields(
                        target,
                        null,
                        object,
                        options,
                        context.metadataInitializer().currentTimestamp());
        return codec.workingToServed(object);
    }

    /**
     * Replaces or patches an object.
     *
     * @param updater computes the new object from the current one; called again after a conflict
     * @param precondition the preconditions on the current object
     * @param put whether the client sent the whole object, in which case its UID is a precondition and it may be
     *     created
     */
    public WriteResult update(
            ResourceTarget target,
            ObjectUpdater updater,
            Precondition precondition,
            boolean put,
            WriteOptions options) {
        return update(target, updater, precondition, put, null, options);
    }

    /**
     * As {@link #update(ResourceTarget, Change, Precondition, boolean, WriteOptions)}, through a subresource with a kind of its
     * own.
     *
     * @param view the subresource view that admission sees instead of the object
     */
    public WriteResult update(
            ResourceTarget target,
            ObjectUpdater updater,
            Precondition precondition,
            boolean put,
            @Nullable SubresourceView view,
            WriteOptions options) {
        return update(new UpdateRequest(target, updater, precondition, put, view, options));
    }

    private WriteResult update(UpdateRequest request) {
        ResourceTarget target = request.target();
        Strategy strategy = strategyFor(target);
        CachedObject current = target.servedVersion().storage().cache().get(target.key());
        for (int attempt = 0; attempt < MAX_CONFLICT_RETRIES; attempt++) {
            if (current == null) {
                if (request.updater().createsIfMissing()) {
                    CreateAttempt createAttempt = toCreateAttempt(request);
                    switch (createAttempt.run()) {
                        case Outcome.Committed committed -> {
                            return createAttempt.toResult(committed.revision());
                        }
                        case Outcome.Stale stale -> current = CachedObject.of(stale);
                    }
                    continue;
                }
                if (request.isPut()
                        && target.servedVersion().definition().allowCreateOnUpdate()
                        && target.subresource().isEmpty()) {
                    return createOnUpdate(request);
                }
                throw ApiException.notFound(target.groupResource(), target.name());
            }
            UpdateAttempt update = UpdateAttempt.of(context, request, strategy, current);
            switch (update.run()) {
                case Outcome.Committed committed -> {
                    return update.toResult(committed.revision());
                }
                case Outcome.Stale stale -> current = CachedObject.of(stale);
            }
        }
        throw ApiException.conflict(target.groupResource(), target.name(), UpdateAttempt.CONFLICT_MESSAGE);
    }

    /**
     * Performs a server-side apply.
     *
     * @param force whether to take ownership of conflicting fields
     */
    public WriteResult apply(ResourceTarget target, AppliedBody body, boolean force, WriteOptions options) {
        ObjectUpdater updater = context.fieldManagement()
                .createApplyUpdater(
                        target,
                        body,
                        force,
                        options,
                        context.metadataInitializer().currentTimestamp());
        return update(target, updater, Precondition.NONE, false, options.withoutFieldManager());
    }

    private CreateAttempt toCreateAttempt(UpdateRequest request) {
        ResourceTarget target = request.target();
        ObjectNode object = request.updater()
                .apply(target.servedVersion().codec().emptyObject())
                .object();
        OwnerReferences.dropDuplicates(object, false, request.options().warn());
        WriteSteps.requireNamespace(target, Meta.of(object));
        Meta.of(object).resourceVersion("");
        return new CreateAttempt(context, target, object, request.options());
    }

    /** Returns the current timestamp. */
    public String currentTimestamp() {
        return context.metadataInitializer().currentTimestamp();
    }

    private Strategy strategyFor(ResourceTarget target) {
        Strategy main = target.servedVersion().strategy();
        if (target.subresource().isEmpty()) {
            return main;
        }
        Strategy strategy = switch (target.subresource()) {
            case "binding" -> new BindingStrategy(main);
            case "scale" -> main;
            default -> main.subresource(target.subresource());
        };
        if (strategy == null) {
            throw ApiException.notFound(target.groupResource(), target.name());
        }
        return strategy;
    }

    private WriteResult createOnUpdate(UpdateRequest request) {
        ObjectNode object = request.updater().apply(Json.object()).object();
        Meta meta = Meta.of(object);
        if (!meta.uid().isEmpty()) {
            throw UpdateAttempt.uidConflictError(request.target(), meta.uid(), "");
        }
        meta.resourceVersion("");
        return create(request.target(), object, request.options());
    }

    private WriteResult create(ResourceTarget target, ObjectNode decoded, WriteOptions options) {
        Meta sent = Meta.of(decoded);
        OwnerReferences.dropDuplicates(decoded, true, options.warn());
        WriteSteps.requireNamespace(target, sent);
        boolean generated = !sent.generateName().isEmpty();
        for (int attempt = 1; ; attempt++) {
            CreateAttempt createAttempt = new CreateAttempt(context, target, decoded.deepCopy(), options);
            switch (createAttempt.run()) {
                case Outcome.Committed committed -> {
                    return createAttempt.toResult(committed.revision());
                }
                case Outcome.Stale stale -> {
                    if (!generated || !sent.name().isEmpty() || attempt == MAX_GENERATE_NAME_ATTEMPTS) {
                        throw alreadyExistsError(
                                target.groupResource(), createAttempt.name(), CachedObject.of(stale), generated);
                    }
                }
            }
        }
    }

    private static ApiException alreadyExistsError(
            GroupResource resource, String name, @Nullable CachedObject existing, boolean generated) {
        ApiException plain = ApiException.alreadyExists(resource, name);
        if (generated) {
            return new ApiException(
                    Reason.ALREADY_EXISTS,
                    plain.message() + ", the server was not able to generate a unique name for the object",
                    plain.details().withRetryAfter(1));
        }
        if (existing != null && Meta.of(existing.tree()).isTerminating()) {
            return new ApiException(
                    Reason.ALREADY_EXISTS, "object is being deleted: " + plain.message(), plain.details());
        }
        return plain;
    }
}
