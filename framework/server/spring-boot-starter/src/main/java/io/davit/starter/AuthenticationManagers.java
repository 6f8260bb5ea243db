package io.davit.starter;

import io.davit.apiserver.security.ApplicationUsers;
import io.davit.apiserver.security.AuthenticationManagerAdapter;
import io.davit.apiserver.security.Authenticator;
import java.time.Clock;
import java.util.List;
import java.util.function.Function;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.security.authentication.ReactiveAuthenticationManager;
import org.springframework.security.core.Authentication;
import org.springframework.security.oauth2.server.resource.authentication.BearerTokenAuthenticationToken;
import org.springframework.util.ClassUtils;

/**
 * Looks up the application's {@link ReactiveAuthenticationManager}. Only a bean that is selected by name is used: the
 * users of an application's web pages must not become users of its API server by accident.
 */
final class AuthenticationManagers {

    private static final String BEAN_NAME_PROPERTY = "davit.server.authentication-manager.bean-name";
    private static final String BEARER_TOKEN_CLASS_NAME =
            "org.springframework.security.oauth2.server.resource.authentication.BearerTokenAuthenticationToken";

    private AuthenticationManagers() {}

    static Authenticator createAuthenticator(
            ListableBeanFactory beans, String name, ApplicationUsers users, Clock clock) {
        if (!beans.containsBean(name) || !(beans.getBean(name) instanceof ReactiveAuthenticationManager manager)) {
            List<String> candidates = List.of(
                    BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, ReactiveAuthenticationManager.class));
            throw new StartFailure(
                    "The API server cannot start: there is no ReactiveAuthenticationManager bean named \"" + name
                            + "\".",
                    candidates.isEmpty()
                            ? "Define the bean, or remove " + BEAN_NAME_PROPERTY + "."
                            : "Set " + BEAN_NAME_PROPERTY + " to one of: " + String.join(", ", candidates) + ".",
                    null);
        }
        boolean hasResourceServer =
                ClassUtils.isPresent(BEARER_TOKEN_CLASS_NAME, AuthenticationManagers.class.getClassLoader());
        return new AuthenticationManagerAdapter(
                manager, hasResourceServer ? BearerTokens.converter() : null, users, clock);
    }

    /** Loaded only if the optional spring-security-oauth2-resource-server is on the class path. */
    private static final class BearerTokens {

        static Function<String, Authentication> converter() {
            return BearerTokenAuthenticationToken::new;
        }
    }
}
