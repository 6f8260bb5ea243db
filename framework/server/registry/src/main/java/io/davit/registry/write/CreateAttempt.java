package io.davit.registry.write;

import io.davit.kinds.PreCreateWarningStrategy;
import io.davit.model.error.ApiException;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.Reason;
import io.davit.model.meta.Meta;
import io.davit.registry.admission.Attributes;
import io.davit.registry.admission.Operation;
import io.davit.registry.meta.ObjectMetaValidation;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.watchcache.CachedObject;
import io.davit.storage.Outcome;
import tools.jackson.databind.node.ObjectNode;

/** One attempt to create an object. */
final class CreateAttempt extends WriteSteps {

    /**
     * @param decoded the object in the served version, which is modified in place
     */
    CreateAttempt(WriteContext context, ResourceTarget target, ObjectNode decoded, WriteOptions options) {
        super(
                context,
                target,
                target.servedVersion().strategy(),
                target.servedVersion().codec().servedToWorking(decoded),
                null,
                options);
        context.metadataInitializer().wipeSystemFields(object);
    }

    String name() {
        return Meta.of(object).name();
    }

    @Override
    void checkIdentityAndPreconditions() {
        // there is no existing object to check
    }

    @Override
    void fillSystemMetadata() {
        context.metadataInitializer().fillSystemFields(object);
    }

    @Override
    void prepareForWrite() {
        if (strategy instanceof PreCreateWarningStrategy early) {
            early.warnBeforeCreate(object, options.warn());
        }
        strategy.prepareForCreate(object);
    }

    @Override
    void validate(FieldErrors errors) {
        switch (servedVersion.definition().metadataChecks().timing()) {
            case FIRST -> {
                validateMetadata(errors);
                strategy.validate(object, errors);
            }
            case LAST -> {
                strategy.validate(object, errors);
                validateMetadata(errors);
            }
            case WHEN_VALID -> {
                strategy.validate(object, errors);
                if (errors.isEmpty()) {
                    validateMetadata(errors);
                }
            }
        }
    }

    private void validateMetadata(FieldErrors errors) {
        ObjectMetaValidation.validate(object, servedVersion.definition(), strategy, errors);
    }

    @Override
    Outcome compareAndSet() {
        context.sizeLimits().checkCreate(storedBytes, options);
        String key = target.withName(name()).key();
        if (options.dryRun()) {
            CachedObject existing = servedVersion.storage().cache().get(key);
            return existing == null ? new Outcome.Committed(0) : existing.toStaleOutcome();
        }
        if (isValidRevision(Meta.of(object).resourceVersion())) {
            throw ApiException.badRequest("resourceVersion should not be set on objects to be created");
        }
        // A controller that creates an object if it is missing must learn that it exists, even in a full namespace.
        try {
            return writeWithinLimits(target.withName(name()), null);
        } catch (ApiException e) {
            CachedObject existing = servedVersion.storage().cache().get(key);
            if (existing == null || e.reason() != Reason.FORBIDDEN) {
                throw e;
            }
            return existing.toStaleOutcome();
        }
    }

    /** Returns whether a resourceVersion is a valid revision. */
    private static boolean isValidRevision(String version) {
        return !version.isEmpty() && !version.equals("0") && version.chars().allMatch(c -> c >= '0' && c <= '9');
    }

    /** A generated name is only known after mutating admission. */
    @Override
    Attributes attributes() {
        return options.attributes(Operation.CREATE, target.withName(name()), object, null);
    }

    WriteResult toResult(long revision) {
        byte[] json = options.dryRun()
                ? WriteResponses.renderWithoutStoring(
                        servedVersion, object, storedBytes, Meta.of(object).resourceVersion())
                : WriteResponses.renderStored(servedVersion, object, storedBytes, revision);
        return new WriteResult(json, true);
    }
}
