package io.davit.operator.runtime.management;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.DecodeException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.InvocationContext;
import org.springframework.boot.actuate.endpoint.OperationArgumentResolver;
import org.springframework.boot.actuate.endpoint.ProducibleOperationArgumentResolver;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.web.EndpointLinksResolver;
import org.springframework.boot.actuate.endpoint.web.ExposableWebEndpoint;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.WebOperation;
import org.springframework.boot.actuate.endpoint.web.WebOperationRequestPredicate;
import org.springframework.boot.actuate.endpoint.web.WebServerNamespace;
import org.springframework.util.InvalidMimeTypeException;
import org.springframework.util.MimeType;
import org.springframework.util.MimeTypeUtils;

/**
 * Maps requests to the operations of Actuator's endpoints.
 *
 * @see <a href="https://docs.spring.io/spring-boot/reference/actuator/endpoints.html#actuator.endpoints.implementing-custom.web">Custom web endpoints</a>
 */
final class ActuatorRoutes {

    private ActuatorRoutes() {}

    static Stream<Route> operationRoutes(String basePath, Collection<ExposableWebEndpoint> endpoints) {
        return endpoints.stream()
                .flatMap(endpoint -> endpoint.getOperations().stream())
                .map(operation -> new Route(
                        operation.getRequestPredicate().getHttpMethod().name(),
                        PathTemplate.of(
                                basePath + "/" + operation.getRequestPredicate().getPath()),
                        (request, variables, body) -> handle(operation, request, variables, body)));
    }

    /** Returns the discovery page, which links to the endpoints. */
    static Route linksRoute(String basePath, Collection<ExposableWebEndpoint> endpoints) {
        EndpointLinksResolver links = new EndpointLinksResolver(endpoints);
        return new Route(
                "GET",
                PathTemplate.of(basePath),
                (request, variables, body) -> new WebEndpointResponse<>(
                        Map.of("_links", links.resolveLinks("http://" + request.authority() + basePath))));
    }

    private static WebEndpointResponse<?> handle(
            WebOperation operation, HttpServerRequest request, Map<String, Object> variables, Buffer body) {
        WebOperationRequestPredicate predicate = operation.getRequestPredicate();
        try {
            if (body.length() > 0 && !acceptsContentType(predicate, request)) {
                return new WebEndpointResponse<>(415);
            }
            Object result = operation.invoke(new InvocationContext(
                    SecurityContext.NONE,
                    parseArguments(request, variables, body),
                    OperationArgumentResolver.of(WebServerNamespace.class, () -> WebServerNamespace.SERVER),
                    new ProducibleOperationArgumentResolver(
                            () -> request.headers().getAll("Accept"))));
            if (result == null) {
                return new WebEndpointResponse<>(
                        predicate.getHttpMethod().name().equals("GET") ? 404 : 204);
            }
            WebEndpointResponse<?> response =
                    result instanceof WebEndpointResponse<?> given ? given : new WebEndpointResponse<>(result);
            return response.getContentType() != null
                    ? response
                    : new WebEndpointResponse<>(
                            response.getBody(), response.getStatus(), negotiateContentType(predicate, request));
        } catch (InvalidEndpointRequestException e) {
            return badRequest(String.valueOf(e.getReason()));

        } catch (InvalidMimeTypeException e) {
            return badRequest("invalid media type in Accept or Content-Type");
        } catch (DecodeException e) {
            return badRequest("the body is not a JSON object");
        }
    }

    private static Map<String, Object> parseArguments(
            HttpServerRequest request, Map<String, Object> variables, Buffer body) {
        Map<String, Object> arguments = new HashMap<>();
        if (body.length() > 0) {
            arguments.putAll(body.toJsonObject().getMap());
        }
        for (String name : request.params().names()) {
            List<String> values = request.params().getAll(name);
            arguments.put(name, values.size() == 1 ? values.getFirst() : values);
        }
        arguments.putAll(variables);
        return arguments;
    }

    private static boolean acceptsContentType(WebOperationRequestPredicate predicate, HttpServerRequest request) {
        String type = request.getHeader("Content-Type");
        return predicate.getConsumes().isEmpty()
                || (type != null
                        && predicate.getConsumes().stream()
                                .map(MimeType::valueOf)
                                .anyMatch(each -> each.includes(MimeType.valueOf(type))));
    }

    /** Returns the first type that the operation produces and the client names, or else the operation's first. */
    private static MimeType negotiateContentType(WebOperationRequestPredicate predicate, HttpServerRequest request) {
        String accept = String.join(",", request.headers().getAll("Accept"));
        return Stream.concat(
                        predicate.getProduces().stream().filter(accept::contains), predicate.getProduces().stream())
                .findFirst()
                .map(MimeType::valueOf)
                .orElse(MimeTypeUtils.APPLICATION_JSON);
    }

    private static WebEndpointResponse<String> badRequest(String reason) {
        return new WebEndpointResponse<>(reason, 400, MimeTypeUtils.TEXT_PLAIN);
    }
}
