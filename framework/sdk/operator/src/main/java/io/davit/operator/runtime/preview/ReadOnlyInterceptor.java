package io.davit.operator.runtime.preview;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/** Rejects every request that is neither a read nor a dry run, including those of the application's own code. */
public final class ReadOnlyInterceptor implements Interceptor {

    /** These subresources reach into pods and nodes with any method, and ignore {@code dryRun}. */
    private static final Pattern CONNECT_SUBRESOURCE_PATTERN = Pattern.compile(
            "/api/v1/(namespaces/[^/]+/(pods|services)|nodes)/[^/]+/(exec|attach|portforward|proxy)(/|$)");

    @Override
    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
        URI uri = request.uri();
        // The options in the body of a DELETE replace those in its query.
        boolean dryRun = !request.method().equals("DELETE")
                && List.of(Objects.toString(uri.getRawQuery(), "").split("&")).contains("dryRun=All");
        if (!(request.method().equals("GET") || dryRun)
                || CONNECT_SUBRESOURCE_PATTERN.matcher(uri.getPath()).find()) {
            throw new KubernetesClientException(
                    "%s %s is not allowed in an upgrade preview".formatted(request.method(), uri.getPath()));
        }
    }
}
