package io.davit.apiserver.endpoint;

import io.davit.apiserver.negotiation.MediaTypes;
import io.davit.apiserver.negotiation.NegotiatedFormat;
import io.davit.apiserver.negotiation.ResponseSerializer;
import io.davit.apiserver.negotiation.Transform;
import io.davit.apiserver.request.CreateOptions;
import io.davit.apiserver.request.PatchOptions;
import io.davit.apiserver.request.UpdateOptions;
import io.davit.apiserver.status.Statuses;
import io.davit.apiserver.transform.ServedAndStoredObject;
import io.davit.apiserver.transform.Transformer;
import io.davit.kinds.table.TablePrinters;
import io.davit.model.json.Json;
import io.davit.registry.Registry;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.subresource.TokenSubresource;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.write.AppliedBody;
import io.davit.registry.write.Patch;
import io.davit.registry.write.WriteOptions;
import io.davit.registry.write.WriteResult;
import java.time.Clock;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Serves subresources that have a kind of their own: scale, binding and eviction. */
final class SubresourceEndpoint {

    private final Registry registry;
    private final TokenSubresource tokenSubresource;
    private final Clock clock;

    SubresourceEndpoint(Registry registry, TokenSubresource tokenSubresource, Clock clock) {
        this.registry = registry;
        this.tokenSubresource = tokenSubresource;
        this.clock = clock;
    }

    /** Rejects a read of a subresource that does not support it. */
    void requireReadable(ResourceTarget target) {
        if (!target.subresource().equals("scale")) {
            throw Statuses.pathNotFound();
        }
    }

    /** Serves a GET of an object's scale. */
    Mono<Void> getScale(ApiRequest request, ResourceTarget target, CachedObject cached) {
        return respondWithScale(request, 200, registry.scales().renderScale(target, cached));
    }

    /** PUT or PATCH of a scale. */
    Mono<Void> updateScale(ApiRequest request, ResourceTarget target, byte[] body) {
        return respondWithScale(
                request, 200, performScaleWrite(request, target, body).json());
    }

    private WriteResult performScaleWrite(ApiRequest request, ResourceTarget target, byte[] body) {
        if (!request.method().equals("PATCH")) {
            return registry.scales()
                    .replace(target, WriteRequests.toBody(request, target, body), toUpdateWriteOptions(request));
        }
        if (WriteRequests.mediaType(request).equals(MediaTypes.APPLY_PATCH)) {
            PatchOptions query = PatchOptions.parse(request.query(), true);
            return registry.scales()
                    .apply(target, AppliedBody.parse(body), query.force(), toPatchWriteOptions(request, query));
        }
        Patch patch = Patch.parseForScale(WriteRequests.mediaType(request), body, target.servedVersion());
        return registry.scales()
                .patch(target, patch, toPatchWriteOptions(request, PatchOptions.parse(request.query(), false)));
    }

    /** Serves a POST of a Binding or Eviction, which returns a Status, or of a TokenRequest. */
    Mono<Void> create(ApiRequest request, ResourceTarget target, byte[] body) {
        CreateOptions query = CreateOptions.parse(request.query());
        WriteOptions options =
                WriteRequests.toWriteOptions(request, query.dryRun(), query.fieldValidation(), query.fieldManager());
        switch (target.subresource()) {
            case "token" -> {
                NegotiatedFormat format = request.negotiation().untransformedFormat();
                return Responses.writeNegotiated(
                        request,
                        201,
                        tokenSubresource.create(target, WriteRequests.toBody(request, target, body), options),
                        format);
            }
            case "binding" ->
                registry.binding().bind(target, target, WriteRequests.toBody(request, target, body), options);
            case "eviction" -> registry.eviction().evict(target, WriteRequests.toBody(request, target, body), options);
            default -> throw Statuses.pathNotFound();
        }
        return respondCreated(request);
    }

    /** Serves a POST of a Binding to the namespace's {@code bindings} collection. */
    Mono<Void> bind(ApiRequest request, ResourceTarget bindings, ResourceTarget pods, byte[] body) {
        CreateOptions query = CreateOptions.parse(request.query());
        WriteOptions options =
                WriteRequests.toWriteOptions(request, query.dryRun(), query.fieldValidation(), query.fieldManager());
        registry.binding().bind(bindings, pods, WriteRequests.toBody(request, pods, body), options);
        return respondCreated(request);
    }

    private static Mono<Void> respondCreated(ApiRequest request) {
        ObjectNode status = Statuses.success(null).put("code", 201);
        return Responses.writeNegotiated(
                request, 201, status, request.negotiation().resourceFormat());
    }

    private Mono<Void> respondWithScale(ApiRequest request, int code, byte[] json) {
        NegotiatedFormat format = request.negotiation().resourceFormat();
        JsonNode scale = Json.parse(json);
        if (!(format.transform() instanceof Transform.None)) {
            Transformer transformer =
                    Transformer.of(format.transform(), request.query(), "Scale", TablePrinters.scalePrinter(), clock);
            scale = transformer.transformObject(
                    new ServedAndStoredObject(Json.parseObject(json), Json.parseObject(json)));
        }
        return Responses.writeBytes(request, code, format.contentType(), ResponseSerializer.serialize(scale, format));
    }

    private static WriteOptions toPatchWriteOptions(ApiRequest request, PatchOptions query) {
        return WriteRequests.toWriteOptions(request, query.dryRun(), query.fieldValidation(), query.fieldManager());
    }

    private static WriteOptions toUpdateWriteOptions(ApiRequest request) {
        UpdateOptions query = UpdateOptions.parse(request.query());
        return WriteRequests.toWriteOptions(request, query.dryRun(), query.fieldValidation(), query.fieldManager());
    }
}
