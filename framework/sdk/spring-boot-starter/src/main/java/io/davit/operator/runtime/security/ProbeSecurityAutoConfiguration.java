package io.davit.operator.runtime.security;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnCloudPlatform;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.boot.security.autoconfigure.actuate.web.servlet.EndpointRequest;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpMethod;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.util.matcher.RequestMatcher;

/**
 * Lets the kubelet, which has no credentials, call the liveness and readiness probes of a Spring MVC application with
 * its own {@link SecurityFilterChain}. Spring Boot's default chain permits them too.
 *
 * <p>It comes last, because auto-configured chains back off if there is another.
 */
@AutoConfiguration
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnClass({EndpointRequest.class, HttpSecurity.class})
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnCloudPlatform(CloudPlatform.KUBERNETES)
@ConditionalOnBean(SecurityFilterChain.class)
@ConditionalOnProperty(name = "davit.operator.permit-probes", matchIfMissing = true)
final class ProbeSecurityAutoConfiguration {

    @Bean
    @Order(Ordered.HIGHEST_PRECEDENCE)
    SecurityFilterChain davitProbeSecurityFilterChain(HttpSecurity http) {
        RequestMatcher health = EndpointRequest.to("health").withHttpMethod(HttpMethod.GET);
        return http.securityMatcher(request -> isProbe(request.getRequestURI()) && health.matches(request))
                .authorizeHttpRequests(requests -> requests.anyRequest().permitAll())
                .build();
    }

    private static boolean isProbe(String path) {
        return path.endsWith("/liveness") || path.endsWith("/readiness");
    }
}
