package io.davit.standalone.client;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.security.ApplicationUsers;
import io.davit.apiserver.security.Authenticator;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.starter.DavitServerCustomizer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextHolderStrategy;
import org.springframework.util.function.SingletonSupplier;

/** Provides {@link StandaloneClients}. It applies without a server too, so that the beans that use them can still be created. */
@AutoConfiguration
final class StandaloneClientsAutoConfiguration {

    @Bean
    ProcessTokens davitProcessTokens() {
        return new ProcessTokens();
    }

    /** Comes first, so that no other authenticator sends such a token to an identity provider. */
    @Bean
    DavitServerCustomizer davitProcessTokenAuthentication(ProcessTokens tokens) {
        Authenticator first = tokens::identify;
        return options -> options.withAuthenticators(Stream.concat(Stream.of(first), options.authenticators().stream())
                .toList());
    }

    @Bean
    @ConditionalOnMissingBean
    StandaloneClients davitStandaloneClients(
            ObjectProvider<DavitServer> server,
            ObjectProvider<ApplicationUsers> users,
            ObjectProvider<SecurityContextHolderStrategy> securityContexts,
            ProcessTokens tokens,
            KubernetesJson json) {
        return new InProcessClients(
                serverBean(server),
                serverBean(users),
                () -> securityContexts.getIfUnique(SecurityContextHolder::getContextHolderStrategy),
                tokens,
                json);
    }

    private static <T> Supplier<T> serverBean(ObjectProvider<T> bean) {
        return SingletonSupplier.of(() -> bean.getIfAvailable(() -> {
            throw new IllegalStateException("The application does not run its own API server, because"
                    + " davit.standalone.enabled is false. In a test, use @SpringBootTest instead of @OperatorTest"
                    + " for code that calls StandaloneClients.");
        }))::obtain;
    }
}
