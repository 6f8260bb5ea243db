package io.davit.apiserver.endpoint;

import io.davit.apiserver.negotiation.NegotiatedFormat;
import io.davit.apiserver.request.GetOptions;
import io.davit.apiserver.request.ListOptions;
import io.davit.apiserver.status.Statuses;
import io.davit.apiserver.threads.WorkerPools;
import io.davit.kinds.Subresource;
import io.davit.model.error.ApiException;
import io.davit.model.error.Cause;
import io.davit.model.error.Details;
import io.davit.model.error.Reason;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.resource.StoredResource;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.watchcache.WatchCache;
import io.davit.registry.watchcache.WatchCache.Snapshot;
import io.davit.storage.CompactedException;
import io.davit.storage.FutureRevisionException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * Serves get and list requests. Pre-serialized responses are sent directly from the event loop. Assembly, conversion
 * and store reads run on worker threads, and blocking calls on virtual threads.
 */
final class ReadEndpoint {

    private static final Duration REVISION_WAIT_TIMEOUT = Duration.ofSeconds(3);

    /** The maximum number of objects that a list may scan on the event loop. */
    private static final int MAX_OBJECTS_ON_EVENT_LOOP = 200;

    /** The number of conversions above which a list counts as slow. */
    private static final int LARGE_LIST_THRESHOLD = 1_000;

    /** The maximum size of an object that is converted on the event loop. */
    private static final int MAX_BYTES_ON_EVENT_LOOP = 8 * 1024;

    private final Scheduler longTaskScheduler = Schedulers.fromExecutor(WorkerPools.LONG_TASK_EXECUTOR);
    private final Scheduler shortTaskScheduler = Schedulers.fromExecutor(WorkerPools.SHORT_TASK_EXECUTOR);
    private final Scheduler blockingScheduler;
    private final ResponseTransforms transforms;
    private final ListResponses lists;
    private final SubresourceEndpoint subresourceEndpoint;

    ReadEndpoint(Scheduler blockingScheduler, SubresourceEndpoint subresourceEndpoint, Clock clock) {
        this.subresourceEndpoint = subresourceEndpoint;
        this.blockingScheduler = blockingScheduler;
        this.transforms = new ResponseTransforms(clock);
        this.lists = new ListResponses(transforms, blockingScheduler);
    }

    Mono<Void> get(ApiRequest request, ServedVersion servedVersion) {
        ResourceTarget target = new ResourceTarget(
                servedVersion,
                request.info().namespace(),
                request.info().name(),
                request.info().subresource());
        if (!target.subresource().isEmpty() && !isSameKindSubresource(servedVersion, target.subresource())) {
            subresourceEndpoint.requireReadable(target);
            return readAndRespond(request, target, cached -> subresourceEndpoint.getScale(request, target, cached));
        }
        requireVerb(servedVersion, "get");
        NegotiatedFormat format = request.negotiation().resourceFormat();
        return readAndRespond(request, target, cached -> sendObject(request, servedVersion, format, cached));
    }

    private Mono<Void> readAndRespond(
            ApiRequest request, ResourceTarget target, Function<CachedObject, Mono<Void>> response) {
        GetOptions options = GetOptions.parse(request.query());
        StoredResource storedResource = target.servedVersion().storage();
        long requestedRevision = options.revision();
        if (!storedResource.isCached()) {
            return runOn(request, longTaskScheduler, () -> {
                storedResource.cache();
                return readAndRespond(request, target, response);
            });
        }
        WatchCache cache = storedResource.cache();
        if (options.isExactMatch()) {
            return runOn(request, blockingScheduler, () -> {
                awaitRevision(request, cache, requestedRevision);
                return response.apply(requireFound(target, getAtRevision(cache, target, requestedRevision)));
            });
        }
        if (requestedRevision > cache.revision() || target.servedVersion().mayBlock()) {
            return runOn(request, blockingScheduler, () -> {
                awaitRevision(request, cache, requestedRevision);
                return response.apply(requireFound(target, cache.get(target.key())));
            });
        }
        CachedObject cached = requireFound(target, cache.get(target.key()));
        boolean ready = cached.size() <= MAX_BYTES_ON_EVENT_LOOP
                || (servesStoredBytes(target.servedVersion())
                        && request.negotiation().resourceFormat().matchesStorageFormat());
        return ready ? response.apply(cached) : runOn(request, shortTaskScheduler, () -> response.apply(cached));
    }

    /** Returns the object at a revision. */
    private static @Nullable CachedObject getAtRevision(WatchCache cache, ResourceTarget target, long revision) {
        try {
            return cache.getAt(target.key(), revision);
        } catch (CompactedException e) {
            throw ApiException.expired("too old resource version: " + revision + " (" + (e.compacted() + 1) + ")");
        }
    }

    private static CachedObject requireFound(ResourceTarget target, @Nullable CachedObject object) {
        if (object == null) {
            throw ApiException.notFound(target.groupResource(), target.name());
        }
        return object;
    }

    /** Returns whether the subresource is read and written as the object itself, unlike a pod's log. */
    private static boolean isSameKindSubresource(ServedVersion servedVersion, String name) {
        Subresource subresource = servedVersion.definition().subresource(name);
        return subresource != null
                && subresource.kind().equals(servedVersion.definition().kind())
                && subresource.verbs().contains("update");
    }

    Mono<Void> list(ApiRequest request, ServedVersion servedVersion) {
        requireVerb(servedVersion, "list");
        NegotiatedFormat format = request.negotiation().resourceFormat();
        ListOptions options = ListOptions.parse(request.query(), false);
        SelectionPredicate selection =
                SelectionPredicate.of(servedVersion, request.info().namespace(), options);
        ResolvedListOptions plan = ResolvedListOptions.of(options);
        boolean asStored = format.matchesStorageFormat() && servesStoredBytes(servedVersion);
        Scheduler scheduler = longTaskScheduler;
        if (servedVersion.storage().isCached()) {
            WatchCache cache = servedVersion.storage().cache();
            int size = cache.countWithPrefix(selection.keyPrefix());
            if (plan.canServeFromCache(cache) && !servedVersion.mayBlock()) {
                if (asStored && size <= MAX_OBJECTS_ON_EVENT_LOOP) {
                    return sendList(request, servedVersion, format, selection, plan, plan.read(cache, selection));
                }
                scheduler = asStored || size <= LARGE_LIST_THRESHOLD ? shortTaskScheduler : longTaskScheduler;
            }
        }
        return runOn(request, scheduler, () -> {
            WatchCache cache = servedVersion.storage().cache();
            if (plan.revision <= cache.revision() && !servedVersion.mayBlock()) {
                return sendList(request, servedVersion, format, selection, plan, plan.read(cache, selection));
            }
            return runOn(request, blockingScheduler, () -> {
                awaitRevision(request, cache, plan.revision);
                return sendList(request, servedVersion, format, selection, plan, plan.read(cache, selection));
            });
        });
    }

    /** Returns whether objects are served as their stored bytes. */
    private static boolean servesStoredBytes(ServedVersion servedVersion) {
        return servedVersion.codec().view().servesStoredBytes();
    }

    private Mono<Void> sendObject(
            ApiRequest request, ServedVersion servedVersion, NegotiatedFormat format, CachedObject cached) {
        byte[] json = servedVersion.render(cached);
        if (format.matchesStorageFormat()) {
            return Responses.writeJson(request, 200, json);
        }
        return Responses.writeNegotiated(
                request, 200, transforms.transformObject(request, servedVersion, json, format), format);
    }

    private Mono<Void> sendList(
            ApiRequest request,
            ServedVersion servedVersion,
            NegotiatedFormat format,
            SelectionPredicate selection,
            ResolvedListOptions plan,
            Snapshot page) {
        return lists.send(request, servedVersion, plan.buildListMeta(page, selection), page.objects(), format);
    }

    private static Mono<Void> runOn(ApiRequest request, Scheduler scheduler, Supplier<Mono<Void>> work) {
        return Mono.defer(() -> {
                    request.deadline().throwIfExpired();
                    return work.get();
                })
                .subscribeOn(scheduler);
    }

    static void requireVerb(ServedVersion servedVersion, String verb) {
        if (!servedVersion.definition().supportsVerb(verb)) {
            throw Statuses.methodNotAllowed();
        }
    }

    /** Waits for the cache to reach a revision, with upstream's timeout. */
    static void awaitRevision(ApiRequest request, WatchCache cache, long revision) {
        if (!cache.awaitRevision(revision, request.deadline().remaining(REVISION_WAIT_TIMEOUT))) {
            request.deadline().throwIfExpired();
            throw new ApiException(
                    Reason.TIMEOUT,
                    "Timeout: Too large resource version: " + revision + ", current: " + cache.revision(),
                    Details.NONE
                            .withCauses(List.of(new Cause("ResourceVersionTooLarge", "Too large resource version", "")))
                            .withRetryAfter(1));
        }
    }

    /** The revision, start position and limit of a list. */
    record ResolvedListOptions(
            long revision,
            boolean exactRevision,
            int limit,
            @Nullable ContinueToken continueToken,
            boolean anyRevision) {

        static ResolvedListOptions of(ListOptions options) {
            return of(options, options.limit() > 0);
        }

        /**
         * Plans a deletecollection. It is always paginated, even without a limit, so a requested resourceVersion is an
         * exact match.
         */
        static ResolvedListOptions forDeleteCollection(ListOptions options) {
            return of(options, true);
        }

        private static ResolvedListOptions of(ListOptions options, boolean paginated) {
            int limit = (int) Math.min(Math.max(options.limit(), 0), Integer.MAX_VALUE);
            if (!options.continueToken().isEmpty()) {
                ContinueToken token = ContinueToken.parse(options.continueToken());
                if (!options.resourceVersion().isEmpty()
                        && !options.resourceVersion().equals("0")) {
                    throw ApiException.badRequest("specifying resource version is not allowed when using continue");
                }
                if (options.resourceVersion().equals("0")) {
                    limit = 0;
                }
                return new ResolvedListOptions(
                        Math.max(token.revision(), 0), token.revision() > 0, limit, token, false);
            }
            long revision = options.parseListRevision();
            boolean isAnyRevision = options.resourceVersion().equals("0");
            boolean exact = options.isExactMatch()
                    || (paginated
                            && revision > 0
                            && options.resourceVersionMatch().isEmpty());
            return new ResolvedListOptions(revision, exact, isAnyRevision ? 0 : limit, null, isAnyRevision);
        }

        boolean canServeFromCache(WatchCache cache) {
            return !exactRevision && revision <= cache.revision();
        }

        Snapshot read(WatchCache cache, SelectionPredicate selection) {
            String after = continueToken == null ? null : selection.keyPrefix() + continueToken.lastKey();
            if (!exactRevision) {
                return cache.list(selection.keyPrefix(), after, limit, selection);
            }
            try {
                return cache.listAt(selection.keyPrefix(), after, limit, revision, selection);
            } catch (CompactedException e) {
                throw continueToken == null
                        ? ApiException.expired("The resourceVersion for the provided list is too old.")
                        : continueTokenExpired(continueToken);
            } catch (FutureRevisionException e) {
                throw ApiException.badRequest(e.getMessage() == null ? "" : e.getMessage());
            }
        }

        /**
         * Returns the error for an expired continue token, with a new token that resumes after the same key at the
         * latest revision.
         */
        private static ApiException continueTokenExpired(ContinueToken token) {
            return ApiException.expired(
                    "The provided continue parameter is too old to display a consistent list result. You can start a new list "
                            + "without the continue parameter, or use the continue token in this response to retrieve the "
                            + "remainder of the results. Continuing with the provided token results in an inconsistent list - "
                            + "objects that were created, modified, or deleted between the time the first chunk was returned "
                            + "and now may show up in the list.",
                    new ContinueToken(-1, token.lastKey()).encode());
        }

        ListMeta buildListMeta(Snapshot page, SelectionPredicate selection) {
            String next = "";
            Long remaining = null;
            if (page.hasMore() && !selection.selectsSingleObject()) {
                String last = page.objects().getLast().key();
                next = new ContinueToken(
                                page.revision(),
                                last.substring(selection.keyPrefix().length()))
                        .encode();
                remaining = selection.hasSelector() ? null : page.remainingCount();
            }
            return new ListMeta(page.revision(), next, remaining);
        }
    }
}
