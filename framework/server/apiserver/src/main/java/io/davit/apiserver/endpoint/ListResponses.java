package io.davit.apiserver.endpoint;

import io.davit.apiserver.audit.AuditBody;
import io.davit.apiserver.negotiation.Encoding;
import io.davit.apiserver.negotiation.NegotiatedFormat;
import io.davit.apiserver.negotiation.ResponseSerializer;
import io.davit.apiserver.negotiation.Transform;
import io.davit.apiserver.threads.WorkerPools;
import io.davit.apiserver.transform.ListChunks;
import io.davit.apiserver.transform.ServedAndStoredObject;
import io.davit.apiserver.transform.Transformer;
import io.davit.kinds.protobuf.ProtobufListEncoder;
import io.davit.model.GroupVersion;
import io.davit.model.GroupVersionKind;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.watchcache.ServedObjects;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import tools.jackson.databind.node.ObjectNode;

/** Sends lists. In every format, a large one is encoded as fast as the client reads it. */
final class ListResponses {

    /** The approximate memory overhead of an object that is also in the cache. */
    private static final int OBJECT_OVERHEAD_BYTES = 200;

    /** Longer JSON and YAML lists are encoded in parallel, and sent without a {@code Content-Length}. */
    private static final int STREAMING_THRESHOLD_ITEMS = 1_000;

    private static final int MAX_PREFETCH_CHUNKS = 4;
    private static final int MAX_PREFETCH_BYTES = 5 * 256 * 1024;
    private static final Scheduler LONG_TASK_SCHEDULER = Schedulers.fromExecutor(WorkerPools.LONG_TASK_EXECUTOR);

    private final ResponseTransforms transforms;
    private final Scheduler blockingScheduler;

    ListResponses(ResponseTransforms transforms, Scheduler blockingScheduler) {
        this.transforms = transforms;
        this.blockingScheduler = blockingScheduler;
    }

    Mono<Void> send(
            ApiRequest request,
            ServedVersion servedVersion,
            ListMeta meta,
            List<CachedObject> objects,
            NegotiatedFormat format) {
        if (request.auditContext().needsResponseBody()) {
            request.auditContext()
                    .recordResponse(new AuditBody(
                            objects.size() * OBJECT_OVERHEAD_BYTES,
                            () -> transforms.transformList(request, servedVersion, meta, objects, format)));
        }
        if (format.matchesStorageFormat()) {
            return sendJson(request, servedVersion, meta, ListChunks.of(servedVersion, objects), format);
        }
        Transformer transformer = transforms.transformerFor(request, servedVersion, format.transform());
        if (!transformer.isStreamable(objects)) {
            byte[] body = ResponseSerializer.serialize(
                    transforms.transformList(request, servedVersion, meta, objects, format), format);
            return sendEncoded(request, format, List.of(body));
        }
        boolean plain = format.transform() instanceof Transform.None;
        ObjectNode frame = plain
                ? ResponseTransforms.emptyList(servedVersion.definition(), meta)
                : transformer.emptyList(ResponseTransforms.buildListMetadata(meta, false));
        ListChunks list = ListChunks.of(servedVersion, objects);
        if (format.encoding() == Encoding.PROTOBUF) {
            GroupVersionKind kind = plain
                    ? servedVersion.definition().kind()
                    : GroupVersion.parse(frame.path("apiVersion").asString("")).kind("PartialObjectMetadata");
            frame.remove("items");
            return sendProtobuf(request, format, list, new ProtobufListEncoder(frame, kind));
        }
        ChunkedListEncoder encoder = new ChunkedListEncoder(frame, format);
        IntFunction<byte[]> encode = chunk -> encoder.encodeChunk(
                toElements(servedVersion, list, chunk, transformer, format), chunk == 0, chunk == list.count() - 1);
        return objects.size() > STREAMING_THRESHOLD_ITEMS || list.bytes() > ListChunks.MAX_BUFFERED_BYTES
                ? stream(request, format, list, encode)
                : sendEncoded(request, format, encodeAll(list, encode));
    }

    private Mono<Void> sendJson(
            ApiRequest request, ServedVersion servedVersion, ListMeta meta, ListChunks list, NegotiatedFormat format) {
        ServedObjects items = list.rendered();
        if (items == null) {
            return stream(
                    request,
                    format,
                    list,
                    chunk -> ListBody.encodeChunk(servedVersion.definition(), meta, list, chunk));
        }
        ListBody body = ListBody.of(servedVersion.definition(), meta, items);
        return Responses.writeChunks(request, format.contentType(), body.length(), body.chunks());
    }

    /** Takes two passes over the chunks, because their total length is written first. */
    private Mono<Void> sendProtobuf(
            ApiRequest request, NegotiatedFormat format, ListChunks list, ProtobufListEncoder encoder) {
        IntFunction<byte[]> encode = chunk -> encoder.encodeChunk(list.render(chunk));
        Flux<byte[]> chunks = list.bytes() > ListChunks.MAX_BUFFERED_BYTES
                ? encodeOnDemand(list, 0, encode)
                : Flux.fromIterable(encodeAll(list, encode));
        return chunks.reduce(0L, (sum, chunk) -> sum + chunk.length).flatMap(itemBytes -> {
            byte[] head = encoder.encodeHead(itemBytes);
            byte[] tail = encoder.encodeTail();
            return Responses.writeChunks(
                    request,
                    format.contentType(),
                    head.length + itemBytes + tail.length,
                    chunks.startWith(head).concatWithValues(tail));
        });
    }

    private static List<ObjectNode> toElements(
            ServedVersion servedVersion, ListChunks list, int chunk, Transformer transformer, NegotiatedFormat format) {
        boolean metadataOnly =
                transformer.includesOnlyMetadata() && format.encoding() == Encoding.JSON && !format.pretty();
        List<CachedObject> objects = list.objects(chunk);
        List<byte[]> rendered = list.render(chunk);
        return IntStream.range(0, objects.size())
                .mapToObj(index -> transformer.toListElement(
                        metadataOnly
                                ? ServedAndStoredObject.ofMetadata(
                                        servedVersion, objects.get(index), rendered.get(index))
                                : ServedAndStoredObject.of(servedVersion, objects.get(index), rendered.get(index))))
                .toList();
    }

    private static List<byte[]> encodeAll(ListChunks list, IntFunction<byte[]> encode) {
        return IntStream.range(0, list.count()).mapToObj(encode).toList();
    }

    /** Encodes the next chunks in parallel while the client reads the current one. */
    private Flux<byte[]> encodeOnDemand(ListChunks list, int from, IntFunction<byte[]> encode) {
        Scheduler scheduler = list.mayBlock() ? blockingScheduler : LONG_TASK_SCHEDULER;
        int prefetch = Math.clamp(MAX_PREFETCH_BYTES / Math.max(1, list.largestChunkBytes()), 1, MAX_PREFETCH_CHUNKS);
        return Flux.range(from, list.count() - from)
                .flatMapSequential(
                        chunk -> Mono.fromSupplier(() -> encode.apply(chunk)).subscribeOn(scheduler), prefetch, 1);
    }

    private static Mono<Void> sendEncoded(ApiRequest request, NegotiatedFormat format, List<byte[]> chunks) {
        long length = chunks.stream().mapToLong(chunk -> chunk.length).sum();
        return Responses.writeChunks(request, format.contentType(), length, Flux.fromIterable(chunks));
    }

    /** Encodes the first chunk before the headers are sent, so that a conversion webhook that is down causes a {@code Status}. */
    private Mono<Void> stream(
            ApiRequest request, NegotiatedFormat format, ListChunks list, IntFunction<byte[]> encode) {
        AtomicLong length = new AtomicLong();
        Flux<byte[]> chunks = encodeOnDemand(list, 1, encode)
                .startWith(encode.apply(0))
                .doOnNext(chunk -> request.observation().recordResponseSize(length.addAndGet(chunk.length)));
        return Responses.stream(request, format.contentType(), chunks);
    }
}
