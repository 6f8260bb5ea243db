package io.davit.operator.runtime.boot;

import io.davit.model.internal.CarrierWatchdog;
import org.springframework.boot.context.event.ApplicationStartingEvent;
import org.springframework.context.ApplicationListener;

/** Starts the {@link CarrierWatchdog} before any virtual thread loads a class. */
final class CarrierWatchdogInitializer implements ApplicationListener<ApplicationStartingEvent> {

    @Override
    public void onApplicationEvent(ApplicationStartingEvent event) {
        CarrierWatchdog.start();
    }
}
