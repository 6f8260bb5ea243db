package io.davit.apiserver.endpoint;

import io.davit.apiserver.negotiation.MediaTypes;
import io.davit.apiserver.negotiation.NegotiatedFormat;
import io.davit.apiserver.request.CreateOptions;
import io.davit.apiserver.request.DeleteOptions;
import io.davit.apiserver.request.ListOptions;
import io.davit.apiserver.request.PatchOptions;
import io.davit.apiserver.request.RequestInfo;
import io.davit.apiserver.request.UpdateOptions;
import io.davit.apiserver.review.ReviewEvaluator;
import io.davit.apiserver.status.Statuses;
import io.davit.model.GroupResource;
import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.model.error.Details;
import io.davit.model.json.Unicode;
import io.davit.rbac.Action;
import io.davit.registry.Registry;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.watchcache.WatchCache.Snapshot;
import io.davit.registry.write.AppliedBody;
import io.davit.registry.write.DeleteRequest;
import io.davit.registry.write.DeleteResult;
import io.davit.registry.write.FieldValidation;
import io.davit.registry.write.ObjectUpdaters;
import io.davit.registry.write.Patch;
import io.davit.registry.write.Precondition;
import io.davit.registry.write.WriteOptions;
import io.davit.registry.write.WriteResult;
import java.time.Clock;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import tools.jackson.databind.node.ObjectNode;

/** Serves POST, PUT, PATCH and DELETE. The body is read on the event loop, and the rest runs on a virtual thread. */
final class WriteEndpoint {

    private final Registry registry;
    private final Scheduler blockingScheduler;
    private final ResponseTransforms transforms;
    private final ListResponses lists;
    private final SubresourceEndpoint subresourceEndpoint;

    private final ReviewEvaluator reviewEvaluator;

    WriteEndpoint(
            Registry registry,
            Scheduler blockingScheduler,
            SubresourceEndpoint subresourceEndpoint,
            ReviewEvaluator reviewEvaluator,
            Clock clock) {
        this.subresourceEndpoint = subresourceEndpoint;
        this.reviewEvaluator = reviewEvaluator;
        this.registry = registry;
        this.blockingScheduler = blockingScheduler;
        this.transforms = new ResponseTransforms(clock);
        this.lists = new ListResponses(transforms, blockingScheduler);
    }

    Mono<Void> handle(ApiRequest request, ServedVersion servedVersion) {
        return RequestBodies.read(request)
                .doOnNext(body -> RequestAuditing.recordBody(request, servedVersion, body))
                .publishOn(blockingScheduler)
                .flatMap(body -> dispatchCatchingStackOverflow(
                        request, servedVersion, WriteRequests.isJson(request) ? Unicode.json(body) : body));
    }

    /**
     * Treats a stack overflow from deeply nested input as a client error. Reactor would treat it as fatal and send no
     * response.
     */
    private Mono<Void> dispatchCatchingStackOverflow(ApiRequest request, ServedVersion servedVersion, byte[] body) {
        try {
            return request.observation().span().runInScope(() -> dispatch(request, servedVersion, body));
        } catch (StackOverflowError e) {
            throw ApiException.badRequest("the request is nested too deeply to be processed");
        }
    }

    private Mono<Void> dispatch(ApiRequest request, ServedVersion servedVersion, byte[] body) {
        RequestInfo info = request.info();
        ResourceTarget target = new ResourceTarget(servedVersion, info.namespace(), info.name(), info.subresource());
        return switch (info.verb()) {
            case "create" -> create(request, target, body);
            case "update" -> update(request, target, body);
            case "patch" -> patch(request, target, body);
            case "delete" -> delete(request, target, body);
            default -> deleteCollection(request, target, body);
        };
    }

    /** Serves a review. Reviews cannot be rendered as Tables. */
    private Mono<Void> createReview(ApiRequest request, ResourceTarget target, byte[] bytes) {
        NegotiatedFormat format = request.negotiation().untransformedFormat();
        CreateOptions query = CreateOptions.parse(request.query());
        WriteOptions options =
                WriteRequests.toWriteOptions(request, query.dryRun(), query.fieldValidation(), query.fieldManager());
        ObjectNode review =
                registry.writer().decodeAndAdmit(target, WriteRequests.toBody(request, target, bytes), options);
        return Responses.writeNegotiated(
                request, 201, reviewEvaluator.evaluate(review, request.caller(), target.namespace()), format);
    }

    private Mono<Void> create(ApiRequest request, ResourceTarget target, byte[] bytes) {
        NegotiatedFormat format = request.negotiation().resourceFormat();
        if (!target.subresource().isEmpty()) {
            return subresourceEndpoint.create(request, target, bytes);
        }
        ReadEndpoint.requireVerb(target.servedVersion(), "create");
        if (target.servedVersion().definition().plural().equals("bindings")) {
            return subresourceEndpoint.bind(request, target, podsTargetForBinding(target), bytes);
        }
        if (ReviewEvaluator.isReview(target.servedVersion().definition())) {
            return createReview(request, target, bytes);
        }
        CreateOptions query = CreateOptions.parse(request.query());
        WriteOptions options =
                WriteRequests.toWriteOptions(request, query.dryRun(), query.fieldValidation(), query.fieldManager());
        return respond(
                request,
                target,
                format,
                registry.writer().create(target, WriteRequests.toBody(request, target, bytes), options));
    }

    /** Returns the pods resource that a namespace's {@code bindings} refer to. */
    private ResourceTarget podsTargetForBinding(ResourceTarget bindings) {
        ServedVersion pods = registry.catalog().find(new GroupVersionResource("", "v1", "pods"));
        if (pods == null) {
            throw Statuses.pathNotFound();
        }
        return ResourceTarget.of(pods, bindings.namespace(), "");
    }

    private Mono<Void> update(ApiRequest request, ResourceTarget target, byte[] bytes) {
        NegotiatedFormat format = request.negotiation().resourceFormat();
        requireWriteVerb(target, "update");
        if (target.subresource().equals("scale")) {
            return subresourceEndpoint.updateScale(request, target, bytes);
        }
        UpdateOptions query = UpdateOptions.parse(request.query());
        WriteOptions options =
                WriteRequests.toWriteOptions(request, query.dryRun(), query.fieldValidation(), query.fieldManager());
        var objectUpdater = ObjectUpdaters.replace(target, WriteRequests.toBody(request, target, bytes), options);
        return respond(
                request,
                target,
                format,
                registry.writer().update(target, objectUpdater, Precondition.NONE, true, options));
    }

    private Mono<Void> patch(ApiRequest request, ResourceTarget target, byte[] bytes) {
        NegotiatedFormat format = request.negotiation().resourceFormat();
        requireWriteVerb(target, "patch");
        if (target.subresource().equals("scale")) {
            return subresourceEndpoint.updateScale(request, target, bytes);
        }
        String type = WriteRequests.mediaType(request);
        if (type.equals(MediaTypes.APPLY_PATCH)) {
            return apply(request, target, format, bytes);
        }
        // an unknown patch type is reported before invalid options
        Patch patch = Patch.parse(type, bytes, target.servedVersion());
        PatchOptions query = PatchOptions.parse(request.query(), false);
        WriteOptions options =
                WriteRequests.toWriteOptions(request, query.dryRun(), query.fieldValidation(), query.fieldManager());
        var objectUpdater = ObjectUpdaters.patch(target, patch, options);
        return respond(
                request,
                target,
                format,
                registry.writer().update(target, objectUpdater, Precondition.NONE, false, options));
    }

    private Mono<Void> apply(ApiRequest request, ResourceTarget target, NegotiatedFormat format, byte[] bytes) {
        PatchOptions query = PatchOptions.parse(request.query(), true);
        WriteOptions options =
                WriteRequests.toWriteOptions(request, query.dryRun(), query.fieldValidation(), query.fieldManager());
        return respond(
                request,
                target,
                format,
                registry.writer().apply(target, AppliedBody.parse(bytes), query.force(), options));
    }

    private Mono<Void> delete(ApiRequest request, ResourceTarget target, byte[] bytes) {
        NegotiatedFormat format = request.negotiation().resourceFormat();
        requireWriteVerb(target, "delete");
        DeleteOptions query = WriteRequests.parseDeleteOptions(request, bytes);
        DeleteResult deleteResult = query.ignoreReadError()
                ? deleteUnreadable(request, target)
                : registry.deleter().delete(target, toDeleteRequest(query), toWriteOptions(request, query));
        byte[] json = deleteResult.json();
        if (json != null) {
            // upstream returns 202 for a pending deletion only with the legacy orphanDependents=false
            boolean accepted = !deleteResult.removed() && Boolean.FALSE.equals(query.orphanDependents());
            return respondWithObject(request, target.servedVersion(), format, accepted ? 202 : 200, json);
        }
        Details details = Details.of(
                        deleteResult.name(),
                        target.groupResource().group(),
                        target.groupResource().resource())
                .withUid(deleteResult.uid());
        return Responses.writeNegotiated(request, 200, Statuses.success(details), format);
    }

    /** Deletes an unreadable object. This needs a separate permission, because the lost content is unknown. */
    private DeleteResult deleteUnreadable(ApiRequest request, ResourceTarget target) {
        GroupResource resource = target.groupResource();
        registry.authorizer()
                .require(
                        request.caller(),
                        new Action.OnResource(
                                "unsafe-delete-ignore-read-errors",
                                resource.group(),
                                resource.resource(),
                                "",
                                target.namespace(),
                                target.name()));
        return registry.deleter().deleteUnreadable(target);
    }

    private Mono<Void> deleteCollection(ApiRequest request, ResourceTarget target, byte[] bytes) {
        ServedVersion servedVersion = target.servedVersion();
        if (!servedVersion.definition().supportsVerb("deletecollection")
                || (servedVersion.definition().namespaced()
                        && target.namespace().isEmpty())) {
            throw Statuses.methodNotAllowed();
        }
        NegotiatedFormat format = request.negotiation().resourceFormat();
        ListOptions list = ListOptions.parse(request.query(), false);
        SelectionPredicate selection = SelectionPredicate.of(servedVersion, target.namespace(), list);
        DeleteOptions query = WriteRequests.parseDeleteOptions(request, bytes).validateForCollection();
        // with a limit or a continue token, only one page is deleted
        ReadEndpoint.ResolvedListOptions plan = ReadEndpoint.ResolvedListOptions.forDeleteCollection(list);
        ReadEndpoint.awaitRevision(request, servedVersion.storage().cache(), plan.revision());
        Snapshot snapshot = plan.read(servedVersion.storage().cache(), selection);
        registry.deleter()
                .deleteAll(target, snapshot.objects(), toDeleteRequest(query), toWriteOptions(request, query));
        return lists.send(request, servedVersion, plan.buildListMeta(snapshot, selection), snapshot.objects(), format);
    }

    private Mono<Void> respond(
            ApiRequest request, ResourceTarget target, NegotiatedFormat format, WriteResult writeResult) {
        return respondWithObject(
                request, target.servedVersion(), format, writeResult.created() ? 201 : 200, writeResult.json());
    }

    private Mono<Void> respondWithObject(
            ApiRequest request, ServedVersion servedVersion, NegotiatedFormat format, int code, byte[] json) {
        if (format.matchesStorageFormat()) {
            return Responses.writeJson(request, code, json);
        }
        return Responses.writeNegotiated(
                request, code, transforms.transformObject(request, servedVersion, json, format), format);
    }

    private static void requireWriteVerb(ResourceTarget target, String verb) {
        if (target.subresource().isEmpty()) {
            ReadEndpoint.requireVerb(target.servedVersion(), verb);
            return;
        }
        var subresource = target.servedVersion().definition().subresource(target.subresource());
        if (subresource == null) {
            throw Statuses.pathNotFound();
        }
        if (!subresource.verbs().contains(verb)) {
            throw Statuses.methodNotAllowed();
        }
    }

    private static DeleteRequest toDeleteRequest(DeleteOptions query) {
        return new DeleteRequest(
                query.gracePeriodSeconds(),
                resolvePropagationPolicy(query),
                new Precondition(nullToEmpty(query.uid()), nullToEmpty(query.resourceVersion())));
    }

    private static DeleteRequest.@Nullable Propagation resolvePropagationPolicy(DeleteOptions query) {
        Boolean orphan = query.orphanDependents();
        if (orphan != null) {
            return orphan ? DeleteRequest.Propagation.ORPHAN : DeleteRequest.Propagation.BACKGROUND;
        }
        String policy = query.propagationPolicy();
        return policy == null ? null : DeleteRequest.Propagation.valueOf(policy.toUpperCase(Locale.ROOT));
    }

    private static WriteOptions toWriteOptions(ApiRequest request, DeleteOptions query) {
        return new WriteOptions(
                query.dryRun(),
                FieldValidation.IGNORE,
                "",
                request.caller(),
                query.toJson(),
                request.warnings()::add,
                request.auditContext()::annotate,
                request.deadline());
    }

    private static String nullToEmpty(@Nullable String value) {
        return value == null ? "" : value;
    }
}
