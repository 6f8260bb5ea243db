package io.davit.registry.policy;

import io.davit.model.GroupVersionKind;
import io.davit.model.error.ApiException;
import io.davit.patch.JsonPatch;
import io.davit.patch.typed.Type;
import io.davit.policy.ApplyConfigurationMerger;
import io.davit.policy.Invocation;
import io.davit.policy.MutatingPolicy;
import io.davit.policy.MutatingPolicy.Mutation;
import io.davit.policy.MutationEvaluator;
import io.davit.policy.MutationException;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.Decoded;
import io.davit.registry.resource.ServedVersion;
import java.util.Objects;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Applies the mutations of one policy to one request, with one parameter. */
final class Mutator {

    private final Invocation.Ready<MutatingPolicy> invocation;
    private final AdmittedRequest request;
    private final Catalog catalog;

    Mutator(Invocation.Ready<MutatingPolicy> invocation, AdmittedRequest request, Catalog catalog) {
        this.invocation = invocation;
        this.request = request;
        this.catalog = catalog;
    }

    /** Mutates the request's object, or throws and leaves it unchanged. */
    void apply(Mutation mutation) throws MutationException {
        switch (mutation) {
            case Mutation.Apply apply -> merge(MutationEvaluator.configuration(apply, invocation, request));
            case Mutation.Patch patch -> patch(MutationEvaluator.operations(patch, invocation, request));
        }
    }

    private ObjectNode object() {
        return Objects.requireNonNull(request.object(invocation.as()));
    }

    private void merge(ObjectNode configuration) throws MutationException {
        replace(ApplyConfigurationMerger.merge(type(), invocation.as().kind(), object(), configuration));
    }

    /** A subresource's kind has a type only if it is also the kind of a resource: Binding is, and Scale is not. */
    private Type type() throws MutationException {
        GroupVersionKind kind = invocation.as().kind();
        ServedVersion as = request.served(invocation.as());
        ServedVersion served = kind.equals(as.definition().kind()) ? as : catalog.find(kind);
        if (served == null) {
            throw ApplyConfigurationMerger.unknownType(kind);
        }
        return served.codec().type();
    }

    private void patch(ArrayNode operations) throws MutationException {
        switch (JsonPatch.of(operations).tryOn(object())) {
            case JsonPatch.Result.Patched(ObjectNode patched) -> replaceStrictly(patched);
            case JsonPatch.Result.TestFailed failed -> {
                // a failed test operation means that the patch does not apply to this object
            }
            case JsonPatch.Result.Unfit(String why) -> throw new MutationException("JSON Patch: " + why);
        }
    }

    private void replace(ObjectNode changed) throws MutationException {
        Decoded decoded;
        try {
            decoded = request.decoded(invocation.as(), changed);
        } catch (ApiException e) {
            throw new MutationException(
                    ConversionErrors.afterMerge(invocation.as().kind(), changed, e));
        }
        request.replace(invocation.as(), decoded.object());
    }

    /** An invalid result is not an evaluation error, so the failure policy cannot ignore it. */
    private void replaceStrictly(ObjectNode changed) {
        Decoded decoded;
        try {
            decoded = request.decoded(invocation.as(), changed);
        } catch (ApiException e) {
            throw ApiException.internal(
                    ConversionErrors.afterPatch(invocation.as().kind(), changed, e));
        }
        if (!decoded.strictError().isEmpty()
                && !request.served(invocation.as()).definition().custom()) {
            throw ApiException.internal(decoded.strictError());
        }
        request.replace(invocation.as(), decoded.object());
    }
}
