package io.davit.test;

import io.davit.apiserver.request.Query;
import io.davit.apiserver.request.RequestInfo;
import io.davit.generator.rbac.Remedy.Caller;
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
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The operators' requests as their clients see them: who in the application makes them, and what comes of them on clusters that keep that to
 * themselves.
 *
 * @param base the path of the API server's URL, before that of the request
 * @param isOfApplication whether a class is the application's own, or the test's
 * @param decides whether nobody else says what was allowed
 */
record ObservedRequests(AccountRequests requests, String base, Predicate<Class<?>> isOfApplication, boolean decides)
        implements Interceptor {

    private static final String RBAC = "rbac.authorization.k8s.io";
    private static final int CREATED = 201;
    private static final int FORBIDDEN = 403;
    private static final Set<String> MAY_CREATE = Set.of("patch", "update");

    @Override
    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
        action(request).ifPresent(action -> caller().ifPresent(by -> requests.begun(action, by)));
    }

    private Optional<Caller> caller() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.filter(frame -> isOfApplication.test(frame.getDeclaringClass()))
                        .findFirst()
                        .map(frame -> Caller.of(
                                frame.getDeclaringClass(),
                                frame.getMethodName(),
                                frame.getFileName() + ":" + frame.getLineNumber())));
    }

    @Override
    public void after(HttpRequest request, HttpResponse<?> response, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        action(request).ifPresent(action -> {
            if (decides) {
                answered(action, response.code());
            }
            if (response.code() == FORBIDDEN && action.group().equals(RBAC) && requests.isGranted(action)) {
                requests.refused(handingOut(action, request.bodyString()));
            }
        });
    }

    /** Who writes a role or a binding without having its rights needs a right for that, too. */
    private static Action.OnResource handingOut(Action.OnResource write, @Nullable String body) {
        JsonNode role = body == null ? Json.object() : Json.parse(body).path("roleRef");
        return write.resource().endsWith("bindings")
                ? new Action.OnResource(
                        "bind",
                        RBAC,
                        role.path("kind").asString("").equals("Role") ? "roles" : "clusterroles",
                        "",
                        write.namespace(),
                        role.path("name").asString(""))
                : write.withVerb("escalate");
    }

    /** Admission refuses requests as well; then the right is there. Who makes an object by an update or an apply needs two. */
    private void answered(Action.OnResource action, int code) {
        boolean mayCreate =
                MAY_CREATE.contains(action.verb()) && action.subresource().isEmpty();
        if (code != FORBIDDEN) {
            requests.allowed(action);
            if (code == CREATED && mayCreate) {
                requests.allowed(action.withVerb("create"));
            }
        } else if (!requests.isGranted(action)) {
            requests.refused(action);
        } else if (mayCreate && !requests.isGranted(action.withVerb("create"))) {
            requests.refused(action.withVerb("create"));
        }
    }

    private Optional<Action.OnResource> action(HttpRequest request) {
        URI uri = request.uri();
        String path = uri.getPath().startsWith(base) ? uri.getPath().substring(base.length()) : uri.getPath();
        return RequestInfo.of(request.method(), path, Query.parse(uri.getRawQuery()))
                                .action()
                        instanceof Action.OnResource on
                ? Optional.of(on)
                : Optional.empty();
    }
}
