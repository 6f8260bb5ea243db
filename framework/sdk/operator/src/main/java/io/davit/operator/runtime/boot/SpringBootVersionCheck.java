package io.davit.operator.runtime.boot;

import io.davit.operator.plan.SpringBootVersions;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ApplicationListener;

/** Fails the startup on an unsupported Spring Boot. It uses only types that Spring Boot 3 has too. */
final class SpringBootVersionCheck implements ApplicationListener<ApplicationEnvironmentPreparedEvent> {

    @Override
    public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
        SpringBootVersions.check(LoggerFactory.getLogger(SpringBootVersionCheck.class)::warn);
    }
}
