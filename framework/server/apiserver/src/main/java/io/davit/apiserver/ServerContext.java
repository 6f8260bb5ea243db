package io.davit.apiserver;

import io.davit.model.x509.EmptyNameProvider;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingInitializationContext;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.MessageSource;
import org.springframework.context.MessageSourceResolvable;
import org.springframework.context.NoSuchMessageException;
import org.springframework.context.annotation.ConfigurationClassPostProcessor;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * The Spring context of one server. It is built without a {@code SpringApplication}, so that an enclosing application's
 * properties and listeners do not apply. Discovering them would also take a tenth of the startup time.
 */
final class ServerContext {

    private ServerContext() {}

    static ConfigurableApplicationContext start(DavitServerOptions options) {
        EmptyNameProvider.register();
        ClassLoader classLoader = ServerContext.class.getClassLoader();
        ConfigurableEnvironment noProperties = new AbstractEnvironment() {};
        setUpLogging(classLoader, noProperties);
        GenericApplicationContext context = new GenericApplicationContext();
        context.setClassLoader(classLoader);
        context.setEnvironment(noProperties);
        context.getBeanFactory()
                .registerSingleton(AbstractApplicationContext.MESSAGE_SOURCE_BEAN_NAME, new EmptyMessageSource());
        context.registerBean(
                AbstractApplicationContext.LIFECYCLE_PROCESSOR_BEAN_NAME,
                NestedLifecycleProcessor.class,
                NestedLifecycleProcessor::new);
        context.registerBean(DavitServerOptions.class, () -> options);
        context.registerBean(ApiServerConfiguration.class, ApiServerConfiguration::new);
        context.registerBean(ConfigurationClassPostProcessor.class, ConfigurationClassPostProcessor::new);
        context.refresh();
        return context;
    }

    /** Initializes logging as Spring Boot does, unless it is already initialized. */
    private static void setUpLogging(ClassLoader classLoader, ConfigurableEnvironment environment) {
        LoggingSystem logging = LoggingSystem.get(classLoader);
        logging.beforeInitialize();
        logging.getSystemProperties(environment).apply();
        logging.initialize(new LoggingInitializationContext(environment), null, null);
        // the webhook's caller logs the failure in one line
        logging.setLogLevel("reactor.netty.http.client.HttpClientConnect", LogLevel.OFF);
    }

    /** Ignores {@code spring.context.exit} and {@code spring.context.checkpoint}, which are for the enclosing application. */
    private static final class NestedLifecycleProcessor extends DefaultLifecycleProcessor {

        @Override
        public void onRefresh() {
            onRestart(); // unlike start(), it leaves out the beans without auto-startup
        }
    }

    /** Replaces Spring's empty message source, which loads the list of all locales. */
    private static final class EmptyMessageSource implements MessageSource {

        @Override
        public @Nullable String getMessage(
                String code, Object @Nullable [] arguments, @Nullable String fallback, @Nullable Locale locale) {
            return fallback;
        }

        @Override
        public String getMessage(String code, Object @Nullable [] arguments, @Nullable Locale locale) {
            throw new NoSuchMessageException(code);
        }

        @Override
        public String getMessage(MessageSourceResolvable message, @Nullable Locale locale) {
            throw new NoSuchMessageException(message.toString());
        }
    }
}
