package io.davit.apiserver.endpoint;

import io.davit.apiserver.negotiation.Encoding;
import io.davit.apiserver.negotiation.NegotiatedFormat;
import io.davit.apiserver.negotiation.ResponseSerializer;
import io.davit.apiserver.negotiation.Transform;
import io.davit.apiserver.threads.WorkerPools;
import io.davit.apiserver.transform.ServedAndStoredObject;
import io.davit.apiserver.transform.Transformer;
import io.davit.kinds.ResourceDefinition;
import io.davit.kinds.protobuf.ProtobufListEncoder;
import io.davit.model.GroupVersion;
import io.davit.model.GroupVersionKind;
import io.davit.model.json.Json;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.watchcache.ServedObjects;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Builds responses that cannot be served from the stored bytes, such as Tables, metadata and other encodings. */
final class ResponseTransforms {

    /** Larger JSON and YAML lists are streamed as they are encoded, without a {@code Content-Length}. */
    private static final int STREAMING_THRESHOLD_ITEMS = 1_000;

    private static final int PREFETCH_CHUNKS = 4;
    private static final Scheduler LONG_TASK_SCHEDULER = Schedulers.fromExecutor(WorkerPools.LONG_TASK_EXECUTOR);

    private final Clock clock;

    ResponseTransforms(Clock clock) {
        this.clock = clock;
    }

    /** Transforms an object that is in the served version. */
    JsonNode transformObject(ApiRequest request, ServedVersion servedVersion, byte[] json, NegotiatedFormat format) {
        if (format.transform() instanceof Transform.None) {
            return Json.parse(json);
        }
        ObjectNode rendered = Json.parseObject(json);
        // the printer columns of a custom resource belong to the requested version
        ObjectNode printed = servedVersion.definition().isCustomResource()
                ? rendered
                : servedVersion.codec().workingToStored(servedVersion.codec().servedToWorking(Json.parseObject(json)));
        return transformerFor(request, servedVersion, format.transform())
                .transformObject(new ServedAndStoredObject(rendered, printed));
    }

    /** Sends a list. Objects are converted one at a time, because all their trees together may not fit in memory. */
    Mono<Void> sendList(
            ApiRequest request,
            ServedVersion servedVersion,
            ListMeta meta,
            List<CachedObject> objects,
            NegotiatedFormat format) {
        ChunkedBody body = new ChunkedBody();
        boolean plain = format.transform() instanceof Transform.None;
        Transformer transformer = transformerFor(request, servedVersion, format.transform());
        if (!transformer.isStreamable(objects)) {
            body.append(
                    ResponseSerializer.serialize(transformList(request, servedVersion, meta, objects, format), format));
        } else {
            ObjectNode frame = plain
                    ? emptyList(servedVersion.definition(), meta)
                    : transformer.emptyList(buildListMetadata(meta, false));
            if (format.encoding() == Encoding.PROTOBUF) {
                GroupVersionKind kind = plain
                        ? servedVersion.definition().kind()
                        : GroupVersion.parse(apiVersionOf(frame)).kind("PartialObjectMetadata");
                frame.remove("items");
                ServedObjects items = servedVersion.render(objects);
                return sendProtobuf(request, format, new ProtobufListEncoder(frame, kind, items, items::length));
            }
            ChunkedListEncoder list = new ChunkedListEncoder(
                    frame, objects.size(), createElementRenderer(servedVersion, objects, transformer, format), format);
            if (objects.size() > STREAMING_THRESHOLD_ITEMS) {
                return streamList(request, format, list);
            }
            IntStream.range(0, list.chunkCount()).mapToObj(list::encodeChunk).forEach(body::append);
        }
        return Responses.writeChunks(request, format.contentType(), body.length(), body.drain());
    }

    /** Takes two passes over the parts, because their total length is written first. */
    private static Mono<Void> sendProtobuf(ApiRequest request, NegotiatedFormat format, ProtobufListEncoder list) {
        Flux<byte[]> parts = list.isFullyEncoded()
                ? Flux.range(0, list.chunkCount()).map(list::chunk)
                : encodeChunksInParallel(list.chunkCount(), list::chunk);
        return parts.reduce(0L, (sum, part) -> sum + part.length).flatMap(itemBytes -> {
            byte[] head = list.encodeHead(itemBytes);
            byte[] tail = list.encodeTail();
            return Responses.writeChunks(
                    request,
                    format.contentType(),
                    head.length + itemBytes + tail.length,
                    parts.startWith(head).concatWithValues(tail));
        });
    }

    private static Mono<Void> streamList(ApiRequest request, NegotiatedFormat format, ChunkedListEncoder list) {
        AtomicLong length = new AtomicLong();
        Flux<byte[]> created = encodeChunksInParallel(list.chunkCount(), list::encodeChunk)
                .doOnNext(part -> request.observation().recordResponseSize(length.addAndGet(part.length)));
        return Responses.stream(request, format.contentType(), created);
    }

    /** Encodes the next chunks in parallel while the client reads the current one. */
    private static Flux<byte[]> encodeChunksInParallel(int parts, IntFunction<byte[]> part) {
        return Flux.range(0, parts)
                .flatMapSequential(
                        number -> Mono.fromSupplier(() -> part.apply(number)).subscribeOn(LONG_TASK_SCHEDULER),
                        PREFETCH_CHUNKS,
                        1);
    }

    private static String apiVersionOf(ObjectNode emptyList) {
        return emptyList.path("apiVersion").asString("");
    }

    private static IntFunction<ObjectNode> createElementRenderer(
            ServedVersion servedVersion, List<CachedObject> objects, Transformer transformer, NegotiatedFormat format) {
        boolean metadataOnly =
                transformer.includesOnlyMetadata() && format.encoding() == Encoding.JSON && !format.pretty();
        List<byte[]> rendered = servedVersion.render(objects);
        return index -> transformer.toListElement(
                metadataOnly
                        ? ServedAndStoredObject.ofMetadata(servedVersion, objects.get(index), rendered.get(index))
                        : ServedAndStoredObject.of(servedVersion, objects.get(index), rendered.get(index)));
    }

    /** Returns an untransformed list without its items. */
    private static ObjectNode emptyList(ResourceDefinition definition, ListMeta meta) {
        ObjectNode list = Json.object()
                .put("kind", definition.listKind())
                .put("apiVersion", definition.groupVersion().toString());
        list.set("metadata", buildListMetadata(meta, definition.isCustomResource()));
        list.putArray("items");
        return list;
    }

    JsonNode transformList(
            ApiRequest request,
            ServedVersion servedVersion,
            ListMeta meta,
            List<CachedObject> objects,
            NegotiatedFormat format) {
        ResourceDefinition definition = servedVersion.definition();
        if (!(format.transform() instanceof Transform.None)) {
            return transformerFor(request, servedVersion, format.transform())
                    .transformList(buildListMetadata(meta, false), toServedAndStoredObjects(servedVersion, objects));
        }
        ObjectNode list = emptyList(definition, meta);
        ArrayNode items = list.withArrayProperty("items");
        for (byte[] json : servedVersion.render(objects)) {
            ObjectNode item = Json.parseObject(json);
            if (!definition.isCustomResource()) {
                item.remove("kind");
                item.remove("apiVersion");
            }
            items.add(item);
        }
        return list;
    }

    /** Returns the transformer for the events of a watch. */
    Transformer transformerFor(ApiRequest request, ServedVersion servedVersion, Transform transform) {
        ResourceDefinition definition = servedVersion.definition();
        return Transformer.of(transform, request.query(), definition.kind().kind(), definition.tablePrinter(), clock);
    }

    private static List<ServedAndStoredObject> toServedAndStoredObjects(
            ServedVersion servedVersion, List<CachedObject> objects) {
        List<byte[]> all = servedVersion.render(objects);
        List<ServedAndStoredObject> versions = new ArrayList<>(objects.size());
        for (int i = 0; i < objects.size(); i++) {
            versions.add(ServedAndStoredObject.of(servedVersion, objects.get(i), all.get(i)));
        }
        return versions;
    }

    /** The metadata of a list. */
    private static ObjectNode buildListMetadata(ListMeta meta, boolean alwaysIncludeContinue) {
        ObjectNode node = Json.object().put("resourceVersion", Long.toString(meta.revision()));
        if (alwaysIncludeContinue || !meta.continueToken().isEmpty()) {
            node.put("continue", meta.continueToken());
        }
        if (meta.remainingItemCount() != null) {
            node.put("remainingItemCount", meta.remainingItemCount());
        }
        return node;
    }
}
