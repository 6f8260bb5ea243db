package io.davit.operator.runtime.reconcile.placement;

import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.net.HttpURLConnection;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.util.StringUtils;

/**
 * Rejects every request except discovery and reads in one namespace.
 *
 * @param basePath the path of the API server's URL
 */
record NamespaceReadsInterceptor(String basePath, String namespace) implements Interceptor {

    /** A name in a path may come from a user, and a proxy may resolve dot segments. */
    private static final String SEGMENT = "(?!\\.\\.?(?:/|$))[^/]+";

    /** Other subresources, such as exec and proxy, have effects even with GET. */
    private static final Pattern PATH_PATTERN =
            Pattern.compile("/(?:api/v1|apis/%1$s/%1$s)(?:/namespaces/(%1$s)/%1$s(?:/%1$s(?:/(?:log|scale|status))?)?)?"
                    .formatted(SEGMENT));

    @Override
    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
        String path = request.uri().getPath();
        if (!request.method().equals("GET") || !isReadable(path)) {
            throw new KubernetesClientException(new StatusBuilder()
                    .withStatus("Failure")
                    .withCode(HttpURLConnection.HTTP_FORBIDDEN)
                    .withReason("Forbidden")
                    .withMessage("%s %s is not allowed: this client can only read in the namespace %s"
                            .formatted(request.method(), path, namespace))
                    .build());
        }
    }

    private boolean isReadable(String path) {
        String base = StringUtils.trimTrailingCharacter(basePath, '/');
        if (!path.startsWith(base)) {
            return false;
        }
        Matcher matcher = PATH_PATTERN.matcher(path.substring(base.length()));
        return matcher.matches()
                && (matcher.group(1) == null || matcher.group(1).equals(namespace));
    }
}
