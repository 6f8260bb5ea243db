package io.davit.admission.application;

import io.davit.admission.resource.WebhookState;
import io.davit.webhook.WebhookStatus;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reports webhooks that the API server cannot reach. It ignores brief failures, which every new pod has. */
final class WebhookMonitor {

    private static final Duration GRACE_PERIOD = Duration.ofSeconds(15);

    private final Supplier<@Nullable WebhookStatus> webhookStatus;
    private final ServiceEventRecorder events;
    private final Clock clock;
    private @Nullable Instant failingSince;
    private volatile WebhookState state = new WebhookState.Unknown();

    /** @param webhookStatus returns null if they are disabled */
    WebhookMonitor(Supplier<@Nullable WebhookStatus> webhookStatus, ServiceEventRecorder events, Clock clock) {
        this.webhookStatus = webhookStatus;
        this.events = events;
        this.clock = clock;
    }

    WebhookState state() {
        return state;
    }

    void update() {
        WebhookStatus current = webhookStatus.get();
        if (current == null) {
            state = new WebhookState.Disabled();
        } else if (current.isAvailable()) {
            failingSince = null;
            state = new WebhookState.Available();
        } else if (failingSince == null) {
            failingSince = clock.instant();
            state = new WebhookState.Unknown();
        } else if (state instanceof WebhookState.Unknown && clock.instant().isAfter(failingSince.plus(GRACE_PERIOD))) {
            current.problem().ifPresent(reason -> {
                state = new WebhookState.Unavailable(reason);
                events.recordWarning("WebhookUnavailable", "Policies are not being evaluated: " + reason);
            });
        }
    }
}
