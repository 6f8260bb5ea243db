package io.davit.registry.policy;

import io.davit.model.GroupVersionKind;
import io.davit.model.error.ApiException;
import io.davit.patch.JsonPatch;
import io.davit.patch.typed.Type;
import io.davit.policy.ApplyConfigurationMerger;
import io.davit.policy.MutatingPolicy;
import io.davit.policy.MutatingPolicy.Mutation;
import io.davit.policy.MutationEvaluator;
import io.davit.policy.MutationException;
import io.davit.policy.PolicyInvocation;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.Decoded;
import io.davit.registry.resource.ServedVersion;
import java.util.Objects;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Applies the mutations of one policy to one request, with one parameter. */
final class Mutator {

    private final PolicyInvocation.Ready<MutatingPolicy> invocation;
    private final VersionedAdmissionRequest request;
    private final Catalog catalog;

    Mutator(PolicyInvocation.Ready<MutatingPolicy> invocation, VersionedAdmissionRequest request, Catalog catalog) {
        this.invocation = invocation;
        this.request = request;
        this.catalog = catalog;
    }

    /** Mutates the request's object, or throws and leaves it unchanged. */
    void apply(Mutation mutation) throws MutationException {
        switch (mutation) {
            case Mutation.Apply apply ->
                applyConfiguration(MutationEvaluator.evaluateApplyConfiguration(apply, invocation, request));
            case Mutation.Patch patch ->
                applyJsonPatch(MutationEvaluator.evaluateJsonPatch(patch, invocation, request));
        }
    }

    private ObjectNode currentObject() {
        return Objects.requireNonNull(request.object(invocation.matchedVersion()));
    }

    private void applyConfiguration(ObjectNode configuration) throws MutationException {
        replaceObject(ApplyConfigurationMerger.merge(
                resolveType(), invocation.matchedVersion().kind(), currentObject(), configuration));
    }

    /** A subresource's kind has a type only if it is also the kind of a resource: Binding is, and Scale is not. */
    private Type resolveType() throws MutationException {
        GroupVersionKind kind = invocation.matchedVersion().kind();
        ServedVersion resolvedVersion = request.resolveVersion(invocation.matchedVersion());
        ServedVersion servedVersion =
                kind.equals(resolvedVersion.definition().kind()) ? resolvedVersion : catalog.find(kind);
        if (servedVersion == null) {
            throw ApplyConfigurationMerger.unknownTypeError(kind);
        }
        return servedVersion.codec().type();
    }

    private void applyJsonPatch(ArrayNode operations) throws MutationException {
        switch (JsonPatch.of(operations).tryOn(currentObject())) {
            case JsonPatch.Result.Patched(ObjectNode patched) -> replaceObjectStrictly(patched);
            case JsonPatch.Result.TestFailed failed -> {
                // a failed test operation means that the patch does not apply to this object
            }
            case JsonPatch.Result.Unfit(String reason) -> throw new MutationException("JSON Patch: " + reason);
        }
    }

    private void replaceObject(ObjectNode changed) throws MutationException {
        Decoded decoded;
        try {
            decoded = request.decode(invocation.matchedVersion(), changed);
        } catch (ApiException e) {
            throw new MutationException(ConversionErrors.forApplyConfiguration(
                    invocation.matchedVersion().kind(), changed, e));
        }
        request.replaceObject(invocation.matchedVersion(), decoded.object());
    }

    /** An invalid result is not an evaluation error, so the failure policy cannot ignore it. */
    private void replaceObjectStrictly(ObjectNode changed) {
        Decoded decoded;
        try {
            decoded = request.decode(invocation.matchedVersion(), changed);
        } catch (ApiException e) {
            throw ApiException.internal(
                    ConversionErrors.forJsonPatch(invocation.matchedVersion().kind(), changed, e));
        }
        if (!decoded.strictError().isEmpty()
                && !request.resolveVersion(invocation.matchedVersion())
                        .definition()
                        .isCustomResource()) {
            throw ApiException.internal(decoded.strictError());
        }
        request.replaceObject(invocation.matchedVersion(), decoded.object());
    }
}
