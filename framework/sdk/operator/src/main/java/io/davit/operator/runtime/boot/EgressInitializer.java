package io.davit.operator.runtime.boot;

import io.davit.model.proxy.DefaultTrustStore;
import io.davit.model.proxy.EnvironmentProxy;
import org.springframework.boot.context.event.ApplicationStartingEvent;
import org.springframework.context.ApplicationListener;

/** Applies the chart's proxy and CA settings to the JVM, before a bean or a configuration source creates a client. */
final class EgressInitializer implements ApplicationListener<ApplicationStartingEvent> {

    @Override
    public void onApplicationEvent(ApplicationStartingEvent event) {
        DefaultTrustStore.extendFromEnvironment();
        if (Boolean.parseBoolean(System.getenv("DAVIT_PROXY_FROM_ENVIRONMENT"))) {
            EnvironmentProxy.SYSTEM.setAsDefault();
        }
    }
}
