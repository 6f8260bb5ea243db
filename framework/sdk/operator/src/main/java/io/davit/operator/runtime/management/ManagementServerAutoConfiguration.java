package io.davit.operator.runtime.management;

import io.micrometer.observation.ObservationRegistry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.IncludeExcludeEndpointFilter;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointProperties;
import org.springframework.boot.actuate.endpoint.EndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.OperationFilter;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvokerAdvisor;
import org.springframework.boot.actuate.endpoint.invoke.ParameterValueMapper;
import org.springframework.boot.actuate.endpoint.web.EndpointMediaTypes;
import org.springframework.boot.actuate.endpoint.web.ExposableWebEndpoint;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpointDiscoverer;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnNotWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointWebExtension;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.HealthEndpointProperties;
import org.springframework.boot.health.registry.HealthContributorRegistry;
import org.springframework.boot.health.registry.ReactiveHealthContributorRegistry;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;

/** Auto-configuration of the {@link ManagementServer}. It backs off in a Spring MVC or WebFlux application. */
@AutoConfiguration(
        afterName = "org.springframework.boot.health.autoconfigure.actuate.endpoint.HealthEndpointAutoConfiguration")
@ConditionalOnBooleanProperty("davit.management-server.enabled")
@ConditionalOnClass({WebEndpointProperties.class, HealthEndpoint.class})
@ConditionalOnNotWebApplication
@EnableConfigurationProperties(WebEndpointProperties.class)
final class ManagementServerAutoConfiguration {

    /** Only web frameworks use Actuator's mappers, and one of them loads Jackson 3. */
    @Bean
    static BeanFactoryPostProcessor davitLazyEndpointMappers() {
        return beans -> List.of("endpointJsonMapper", "jackson2EndpointJsonMapper").stream()
                .filter(beans::containsBeanDefinition)
                .forEach(name -> beans.getBeanDefinition(name).setLazyInit(true));
    }

    @Bean
    @ConditionalOnBean(HealthEndpoint.class)
    @ConditionalOnMissingBean
    HealthEndpointWebExtension davitHealthEndpointWebExtension(
            HealthContributorRegistry registry,
            ObjectProvider<ReactiveHealthContributorRegistry> reactive,
            HealthEndpointGroups groups,
            HealthEndpointProperties properties) {
        return new HealthEndpointWebExtension(
                registry,
                reactive.getIfAvailable(),
                groups,
                properties.getLogging().getSlowIndicatorThreshold());
    }

    @Bean
    WebEndpointDiscoverer davitWebEndpointDiscoverer(
            ApplicationContext context,
            WebEndpointProperties properties,
            ParameterValueMapper parameters,
            ObjectProvider<OperationInvokerAdvisor> advisors,
            EndpointAccessResolver access) {
        WebEndpointProperties.Exposure exposure = properties.getExposure();
        return new WebEndpointDiscoverer(
                context,
                parameters,
                EndpointMediaTypes.DEFAULT,
                List.of(id -> properties.getPathMapping().get(id.toString())),
                List.of(),
                advisors.orderedStream().toList(),
                List.of(new IncludeExcludeEndpointFilter<>(
                        ExposableWebEndpoint.class, exposure.getInclude(), exposure.getExclude(), "health")),
                List.of(OperationFilter.byAccess(access)));
    }

    @Bean
    ManagementServer davitManagementServer(
            WebEndpointDiscoverer discoverer,
            WebEndpointProperties properties,
            ObjectProvider<ManagementRoute> additional,
            ObjectProvider<ObservationRegistry> observations,
            ConfigurableEnvironment environment) {
        rejectTls(environment);
        Collection<ExposableWebEndpoint> endpoints = discoverer.getEndpoints();
        int port = serverProperty(environment, "port", Integer.class, 0);
        // As in Spring Boot, this prefix applies only to a separate management port.
        String prefix = port == environment.getProperty("server.port", Integer.class, 8080)
                ? ""
                : environment.getProperty("management.server.base-path", "");
        String basePath = prefix + properties.getBasePath();
        List<Route> routes = new ArrayList<>(
                ActuatorRoutes.operationRoutes(basePath, endpoints).toList());
        if (properties.getDiscovery().isEnabled()) {
            routes.add(ActuatorRoutes.linksRoute(basePath, endpoints));
        }
        additional.orderedStream().map(Route::of).forEach(routes::add);
        boolean disabled = "none".equalsIgnoreCase(environment.getProperty("spring.main.web-application-type"));
        return new ManagementServer(
                serverProperty(environment, "address", String.class, "0.0.0.0"),
                disabled ? -1 : port,
                new RequestDispatcher(routes, observations.getIfAvailable(() -> ObservationRegistry.NOOP)),
                actual -> environment
                        .getPropertySources()
                        .addFirst(new MapPropertySource(
                                "server.ports", Map.of("local.server.port", actual, "local.management.port", actual))));
    }

    private static void rejectTls(Environment environment) {
        boolean configured = List.of("ssl.bundle", "ssl.certificate", "ssl.key-store").stream()
                .anyMatch(name ->
                        !serverProperty(environment, name, String.class, "").isEmpty());
        if (serverProperty(environment, "ssl.enabled", Boolean.class, configured)) {
            throw new IllegalStateException(
                    "the management server does not serve TLS; add the starter for WebFlux or Spring MVC, or set management.server.ssl.enabled=false");
        }
    }

    private static <T> T serverProperty(Environment environment, String name, Class<T> type, T fallback) {
        Binder binder = Binder.get(environment);
        return binder.bind("management.server." + name, type)
                .orElseGet(() -> binder.bind("server." + name, type).orElseGet(() -> fallback));
    }
}
