package io.davit.registry.write;

import io.davit.kinds.Strategy;
import io.davit.model.error.ApiException;
import io.davit.model.error.FieldErrors;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.registry.admission.Attributes;
import io.davit.registry.request.Caller;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.resource.VersionCodec;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.watchcache.StoredJson;
import io.davit.storage.Outcome;
import io.davit.storage.UnknownOutcomeException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** One attempt to write an object. A conflict starts a new attempt on the latest revision. */
abstract sealed class WriteSteps permits CreateAttempt, UpdateAttempt {

    /** The steps of a write, in order. */
    private static final List<Consumer<WriteSteps>> STEPS = List.of(
            WriteSteps::checkIdentityAndPreconditions,
            WriteSteps::setDefaults,
            WriteSteps::updateManagedFields,
            WriteSteps::runMutatingAdmission,
            WriteSteps::setDefaults,
            WriteSteps::fillSystemMetadata,
            WriteSteps::runBeforeWriteHook,
            WriteSteps::prepareForWrite,
            WriteSteps::validate,
            WriteSteps::addWarnings,
            WriteSteps::runValidatingAdmission,
            WriteSteps::store);

    final WriteContext context;
    final ResourceTarget target;
    final ServedVersion servedVersion;
    final VersionCodec codec;
    final Strategy strategy;
    final WriteOptions options;

    /** The object in its working form; steps change it in place. */
    final ObjectNode object;

    /** The existing object; null for a create. */
    final @Nullable ObjectNode oldObject;

    /** The bytes that were written, or would have been in a dry run. */
    byte[] storedBytes = {};

    private Runnable rollbackAction = () -> {};
    private Outcome outcome = new Outcome.Stale(null);

    /**
     * @param strategy the strategy of the kind or subresource
     */
    WriteSteps(
            WriteContext context,
            ResourceTarget target,
            Strategy strategy,
            ObjectNode object,
            @Nullable ObjectNode oldObject,
            WriteOptions options) {
        this.context = context;
        this.target = target;
        this.servedVersion = target.servedVersion();
        this.codec = servedVersion.codec();
        this.strategy = strategy;
        this.object = object;
        this.oldObject = oldObject;
        this.options = options;
    }

    /** Runs all steps. Reservations are rolled back if the object is not stored. */
    final Outcome run() {
        try {
            STEPS.forEach(step -> step.accept(this));
        } catch (RuntimeException | Error e) {
            rollBack(e);
            throw e;
        }
        if (options.dryRun() || outcome instanceof Outcome.Stale) {
            rollbackAction.run();
        } else {
            afterStore();
        }
        return outcome;
    }

    /** Rolls back reservations. The client gets the original error even if the rollback fails. */
    private void rollBack(Throwable cause) {
        try {
            rollbackAction.run();
        } catch (RuntimeException e) {
            cause.addSuppressed(e);
        }
    }

    /** Checks the object's identity and preconditions. */
    abstract void checkIdentityAndPreconditions();

    private void setDefaults() {
        strategy.setDefaults(object);
    }

    private void updateManagedFields() {
        context.fieldManagement()
                .updateManagedFields(
                        target,
                        oldObject,
                        object,
                        options,
                        context.metadataInitializer().currentTimestamp());
    }

    /** Mutating admission. */
    void runMutatingAdmission() {
        context.admissionChain().admit(attributes());
        requireNamespace(target, Meta.of(object));
    }

    /** Sets the server-generated metadata. */
    abstract void fillSystemMetadata();

    /** Reserves external resources, such as a Service's cluster IP. */
    private void runBeforeWriteHook() {
        if (target.subresource().isEmpty()) {
            WriteHook hook = context.hookFor(target);
            rollbackAction = oldObject == null
                    ? hook.beforeCreate(object, options.dryRun())
                    : hook.beforeUpdate(object, oldObject, options.dryRun());
        }
    }

    /** Resets the fields that a client may not change. */
    abstract void prepareForWrite();

    private void validate() {
        FieldErrors errors = new FieldErrors();
        validate(errors);
        errors.warnings().forEach(options.warn());
        if (!errors.isEmpty()) {
            throw invalidError(errors);
        }
    }

    /** Collects all validation errors of the object and its metadata. */
    abstract void validate(FieldErrors errors);

    private void addWarnings() {
        strategy.addWarnings(object, oldObject, options.warn());
    }

    /** Validating admission. */
    private void runValidatingAdmission() {
        context.admissionChain().validate(attributes());
    }

    private void store() {
        options.deadline().throwIfExpired();
        storedBytes = Json.bytes(StoredJson.inStorageOrder(codec.workingToStored(object.deepCopy())));
        try {
            outcome = compareAndSet();
        } catch (UnknownOutcomeException e) {
            // The write may have succeeded, so keep the reservations.
            rollbackAction = () -> {};
            throw e;
        }
    }

    /** Writes a key and records the author of the new revision. */
    final Outcome write(String key, long expected, byte @Nullable [] value) {
        return context.revisionAuthors().compareAndSet(servedVersion.storage().store(), key, expected, value, options);
    }

    /**
     * Writes {@link #storedBytes} within the memory limits, which do not apply to the server's own objects.
     *
     * @param current the object to replace; null for a create
     */
    final Outcome writeWithinLimits(ResourceTarget named, @Nullable CachedObject current) {
        Supplier<Outcome> write = () -> write(named.key(), current == null ? 0 : current.revision(), storedBytes);
        return options.caller().equals(Caller.SYSTEM)
                ? write.get()
                : context.memoryAdmission().admit(named, options.caller(), current, storedBytes, write);
    }

    /** Writes {@link #storedBytes}, unless this is a dry run or nothing has changed. */
    abstract Outcome compareAndSet();

    /** Called after the object is stored. */
    void afterStore() {}

    /** Returns the admission attributes of the write. */
    abstract Attributes attributes();

    /**
     * Uses the storage version's group, so errors for an Event name the core group regardless of the request's group.
     */
    private ApiException invalidError(FieldErrors errors) {
        String version = object.path("apiVersion").asString("");
        int slash = version.indexOf('/');
        String group = slash < 0 ? "" : version.substring(0, slash);
        return ApiException.invalid(
                version.isEmpty() ? servedVersion.definition().kind().group() : group,
                servedVersion.definition().kind().kind(),
                Meta.of(object).name(),
                errors.causes());
    }

    static void requireNamespace(ResourceTarget target, Meta sent) {
        if (!target.servedVersion().definition().namespaced()) {
            sent.namespace("");
        } else if (sent.namespace().isEmpty()) {
            sent.namespace(target.namespace());
        } else if (!sent.namespace().equals(target.namespace())) {
            throw ApiException.badRequest(
                    "the namespace of the provided object does not match the namespace sent on the request");
        }
    }
}
