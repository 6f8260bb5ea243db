package io.davit.registry.admission.events;

import io.davit.model.GroupResource;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.registry.admission.AdmissionPlugin;
import io.davit.registry.admission.Attributes;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/**
 * Rejects Events that exceed a rate limit. Disabled by default.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/#eventratelimit">EventRateLimit</a>
 */
public final class EventRateLimit implements AdmissionPlugin {

    private static final Set<GroupResource> EVENT_RESOURCES =
            Set.of(new GroupResource("", "events"), new GroupResource("events.k8s.io", "events"));

    private final List<TokenBuckets> limiters;

    /**
     * @param nanoTime a monotonic clock
     */
    public EventRateLimit(List<EventLimit> limiters, LongSupplier nanoTime) {
        this.limiters = limiters.stream()
                .map(limit -> new TokenBuckets(limit, nanoTime))
                .toList();
    }

    @Override
    public String name() {
        return "EventRateLimit";
    }

    @Override
    public boolean isOnByDefault() {
        return false;
    }

    @Override
    public void validate(Attributes attributes) {
        ObjectNode event = attributes.object();
        if (event == null
                || attributes.dryRun()
                || !EVENT_RESOURCES.contains(attributes.target().groupResource())) {
            return;
        }
        String reached = limiters.stream()
                .filter(each -> !each.tryAcquire(each.limit().type().keyOf(attributes, event)))
                .map(each -> "limit reached on type " + each.limit().type() + " for key "
                        + each.limit().type().keyOf(attributes, event))
                .collect(Collectors.joining(", "));
        if (!reached.isEmpty()) {
            throw new ApiException(Reason.TOO_MANY_REQUESTS, "Too many requests: " + reached);
        }
    }
}
