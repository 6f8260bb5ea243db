package io.davit.operator.runtime.cluster;

import io.davit.operator.controller.Controller;
import io.davit.operator.runtime.api.ClientVariant;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.utils.TokenRefreshInterceptor;
import java.util.Map;

/** Per-controller credentials, for least privilege. Controllers without their own share those of the client. */
public final class ControllerTokens {

    /** All controllers share the client's account. */
    public static final ControllerTokens NONE = new ControllerTokens(Map.of());

    private final Map<String, String> tokensByController;

    /** @param tokensByController bearer tokens by the names of controllers */
    public ControllerTokens(Map<String, String> tokensByController) {
        this.tokensByController = Map.copyOf(tokensByController);
    }

    /** Returns a client that authenticates as the controller. */
    KubernetesClient clientFor(Controller controller, KubernetesClient client) {
        String token = tokensByController.get(controller.name());
        return token == null
                ? client
                : ClientVariant.derive(
                        client, TokenRefreshInterceptor.NAME, new AuthorizationInterceptor("Bearer " + token));
    }

    private static final class AuthorizationInterceptor implements Interceptor {

        private final String headerValue;

        AuthorizationInterceptor(String headerValue) {
            this.headerValue = headerValue;
        }

        @Override
        public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
            builder.setHeader(TokenRefreshInterceptor.AUTHORIZATION, headerValue);
        }
    }
}
