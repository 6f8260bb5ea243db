package io.davit.operator.runtime.boot;

import io.davit.operator.plan.Fabric8Versions;
import io.davit.operator.plan.SpringBootVersions;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ApplicationListener;

/** Fails the startup on an unsupported Spring Boot or fabric8. It uses only types that Spring Boot 3 has too. */
final class DependencyVersionCheck implements ApplicationListener<ApplicationEnvironmentPreparedEvent> {

    @Override
    public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
        SpringBootVersions.check(LoggerFactory.getLogger(DependencyVersionCheck.class)::warn);
        Fabric8Versions.check();
    }
}
