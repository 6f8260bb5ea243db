package io.davit.test;

import io.davit.apiserver.request.Query;
import io.davit.apiserver.request.RequestInfo;
import io.davit.generator.rbac.PermissionAdvisor.Caller;
import io.davit.model.json.Json;
import io.davit.rbac.Action;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Observes the operators' requests on the client side: which application code sends them and, on clusters that do not
 * report it, whether they were authorized.
 *
 * @param basePath the path prefix of the API server's URL
 * @param isApplicationClass tests whether a class belongs to the application or the test
 * @param recordsDecisions whether this is the only source of authorization results
 */
record RequestRecordingInterceptor(
        ServiceAccountRequestLog requests,
        String basePath,
        Predicate<Class<?>> isApplicationClass,
        boolean recordsDecisions)
        implements Interceptor {

    private static final int HTTP_CREATED = 201;
    private static final int HTTP_FORBIDDEN = 403;
    private static final Set<String> UPSERT_VERBS = Set.of("patch", "update");

    @Override
    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
        toAction(request).ifPresent(action -> findCaller().ifPresent(by -> requests.recordCaller(action, by)));
    }

    private Optional<Caller> findCaller() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.filter(frame -> isApplicationClass.test(frame.getDeclaringClass()))
                        .findFirst()
                        .map(frame -> Caller.of(
                                frame.getDeclaringClass(),
                                frame.getMethodName(),
                                frame.getFileName() + ":" + frame.getLineNumber())));
    }

    @Override
    public void after(HttpRequest request, HttpResponse<?> response, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        if (recordsDecisions) {
            toAction(request).ifPresent(action -> recordResponse(action, response.code()));
        }
    }

    /** Unlike {@link #after}, this completes before the caller gets the response. */
    @Override
    public CompletableFuture<Boolean> afterFailure(
            HttpRequest.Builder builder, HttpResponse<?> response, RequestTags tags) {
        if (response.code() == HTTP_FORBIDDEN) {
            HttpRequest request = builder.build();
            String body = request.bodyString();
            toAction(request)
                    .filter(RejectedRbacWrite::isRbacWrite)
                    .filter(requests::isGranted)
                    .map(action -> new RejectedRbacWrite(action, body == null ? Json.object() : Json.parse(body)))
                    .ifPresent(requests::recordRejected);
        }
        return CompletableFuture.completedFuture(false);
    }

    /**
     * A denial by admission still means that the request was authorized. An update or apply that creates an object
     * needs two permissions.
     */
    private void recordResponse(Action.OnResource action, int code) {
        boolean isUpsert =
                UPSERT_VERBS.contains(action.verb()) && action.subresource().isEmpty();
        if (code != HTTP_FORBIDDEN) {
            requests.recordAllowed(action);
            if (code == HTTP_CREATED && isUpsert) {
                requests.recordAllowed(action.withVerb("create"));
            }
        } else {
            requests.recordDenied(isUpsert && requests.isGranted(action) ? action.withVerb("create") : action);
        }
    }

    private Optional<Action.OnResource> toAction(HttpRequest request) {
        URI uri = request.uri();
        String path = uri.getPath().startsWith(basePath) ? uri.getPath().substring(basePath.length()) : uri.getPath();
        return RequestInfo.of(request.method(), path, Query.parse(uri.getRawQuery()))
                                .toAction()
                        instanceof Action.OnResource resourceAction
                ? Optional.of(resourceAction)
                : Optional.empty();
    }
}
