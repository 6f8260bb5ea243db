package io.davit.test;

import io.davit.model.json.Json;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.net.HttpURLConnection;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reports the name of each namespace that the application creates, unless the API server has generated it. */
record NamespaceCreationInterceptor(Consumer<String> listener) implements Interceptor {

    private static final Pattern PATH_PATTERN = Pattern.compile("/api/v1/namespaces(?:/([^/]+))?$");

    @Override
    public void after(HttpRequest request, HttpResponse<?> response, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        Matcher path = PATH_PATTERN.matcher(request.uri().getPath());
        if (response.code() == HttpURLConnection.HTTP_CREATED && path.find()) {
            String name = path.group(1) != null ? path.group(1) : nameInBody(request);
            if (!name.isEmpty()) {
                listener.accept(name);
            }
        }
    }

    private static String nameInBody(HttpRequest request) {
        return Json.parse(Objects.requireNonNullElse(request.bodyString(), "{}"))
                .at("/metadata/name")
                .asString("");
    }
}
