package io.davit.operator.runtime.reconcile.placement;

import io.davit.operator.plan.TargetPlan;
import io.davit.operator.runtime.api.Causes;
import io.davit.operator.runtime.apply.Location;
import io.davit.operator.runtime.leaderelection.NotLeadingException;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a copy of an installation out of a target that the original has used since the copy was made.
 *
 * <p>The operator stores each {@link Heartbeat} with its resources before it sends it to the target. A target that has a
 * later one has therefore received it from another store. That holds however the copy was made: from a snapshot, a disk, a
 * database or a backup of the resources. Only the thread of the target's connection changes this object.
 */
final class InstallationFence {

    private static final Logger LOG = LoggerFactory.getLogger(InstallationFence.class);

    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final int MAX_ATTEMPTS = 5;
    private static final String TERM_ANNOTATION = "davit.io/term";
    private static final String REWIND_ANNOTATION = "davit.io/last-rewind";

    /** The one namespace that every cluster has, and that no provider reserves for itself. */
    private static final String NAMESPACE_IN_TARGET = "default";

    /** The two Leases, and the heartbeats in them. */
    private record Reading(Optional<Lease> inTarget, Heartbeat received, Optional<Lease> atHome, Heartbeat sent) {}

    private final TargetRuntime runtime;
    private final AnnotatedLease homeLease;
    private volatile @Nullable String fencingReason;
    private boolean verifiedOnce;
    private long renewedAt;
    private @Nullable String lastWarning;

    InstallationFence(TargetRuntime runtime) {
        this.runtime = runtime;
        this.homeLease = new AnnotatedLease(runtime.home(), runtime.home().namespace(), TargetPlan.HEARTBEATS_LEASE);
    }

    /**
     * Must precede the use of a session.
     *
     * @throws RuntimeException if another copy uses the target, or if that is unknown
     */
    void verify(TargetSession session) throws InterruptedException {
        Reading reading = requireNoOtherCopy(session);
        if (!verifiedOnce && mayBeRecentCopy(reading)) {
            runtime.home().platform().sleep(INTERVAL.multipliedBy(2));
            reading = requireNoOtherCopy(session);
        }
        verifiedOnce = true;
        send(session, reading);
        if (reading.received().count() > 0
                && (fencingReason != null
                        || reading.sent().term() > reading.received().term())) {
            // The copy that this one replaces stops when it finds the heartbeat.
            runtime.home().platform().sleep(INTERVAL.plus(INTERVAL.dividedBy(2)));
        }
    }

    /** Must follow {@link #verify}, once the session is visible to the resources. */
    void admit() {
        fencingReason = null;
    }

    /** Returns why this copy must not act, if another one has used the target. An outage does not change that. */
    Optional<String> fencingReason() {
        return Optional.ofNullable(fencingReason);
    }

    /**
     * Sends a heartbeat if one is due. A failed request leaves the session in use, and the next heartbeat makes up for it.
     *
     * @throws IllegalStateException if another copy uses the target
     */
    void renew(TargetSession session) {
        if (runtime.home().platform().nanoTime() - renewedAt >= INTERVAL.toNanos()) {
            try {
                send(session, requireNoOtherCopy(session));
            } catch (KubernetesClientException e) {
                warnOfFailure(session, e);
            }
        }
    }

    /** A store that was restored moments after its snapshot is behind only once the original's next heartbeat has arrived. */
    private boolean mayBeRecentCopy(Reading reading) {
        return reading.received().count() > 0
                && reading.received().term() == reading.sent().term()
                && !reading.atHome()
                        .flatMap(lease -> Annotations.get(lease, REWIND_ANNOTATION))
                        .orElse("")
                        .equals(runtime.home().lastRewind());
    }

    private Reading requireNoOtherCopy(TargetSession session) {
        renewedAt = runtime.home().platform().nanoTime();
        // The target comes first, because another replica may send a heartbeat between the two requests.
        Optional<Lease> inTarget = leaseIn(session).read();
        Optional<Lease> atHome = homeLease.read();
        Heartbeat received = parse(inTarget, keyOf(session), Heartbeat::parse).orElse(Heartbeat.NONE);
        Heartbeat sent = new Heartbeat(
                parse(atHome, TERM_ANNOTATION, Long::valueOf).orElse(0L),
                parse(atHome, keyOf(session), Long::valueOf).orElse(0L));
        if (received.isAfter(sent)) {
            if (atHome.isEmpty() && runtime.isLeading().getAsBoolean()) {
                homeLease.create(); // for the command
            }
            throw fencedOff(session.placement(), received);
        }
        return new Reading(inTarget, received, atHome, sent);
    }

    /** The command is only logged, because the owner of a resource cannot run it. */
    private IllegalStateException fencedOff(Placement place, Heartbeat received) {
        warnOnce(
                "Another copy of the installation %s has used the target %s, so this one changes nothing there. If this one replaces it, run: kubectl annotate --overwrite lease %s -n %s %s=%d"
                        .formatted(
                                place.installation(),
                                place.target(),
                                homeLease.name(),
                                homeLease.namespace(),
                                TERM_ANNOTATION,
                                received.term() + 1));
        fencingReason =
                "another copy of the installation %s has used it; the operator's log tells an administrator how to replace that copy with this one"
                        .formatted(place.installation());
        return new IllegalStateException(fencingReason);
    }

    private void send(TargetSession session, Reading first) {
        try {
            Reading reading = first;
            for (int attempt = 1;
                    runtime.isLeading().getAsBoolean() && !trySend(session, reading) && attempt < MAX_ATTEMPTS;
                    attempt++) {
                // The operators and targets of an application share the Leases.
                runtime.home()
                        .platform()
                        .sleep(Duration.ofMillis(
                                runtime.home().platform().random().nextInt(50 * attempt)));
                reading = requireNoOtherCopy(session);
            }
        } catch (KubernetesClientException e) {
            warnOfFailure(session, e);
        } catch (NotLeadingException e) {
            LOG.debug("The new leader sends the heartbeats", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean trySend(TargetSession session, Reading reading) {
        String key = keyOf(session);
        Heartbeat next = reading.sent().next();
        AnnotatedLease targetLease = leaseIn(session);
        boolean sent = homeLease.tryAnnotate(
                        reading.atHome().orElseGet(homeLease::create),
                        Map.of(
                                key,
                                Long.toString(next.count()),
                                REWIND_ANNOTATION,
                                runtime.home().lastRewind()))
                && targetLease.tryAnnotate(
                        reading.inTarget().orElseGet(targetLease::create), Map.of(key, next.format()));
        if (sent) {
            lastWarning = null;
        }
        return sent;
    }

    private void warnOfFailure(TargetSession session, KubernetesClientException failure) {
        warnOnce("The heartbeat for the target %s failed: %s"
                .formatted(session.placement().target(), Causes.describe(failure)));
    }

    private void warnOnce(String message) {
        if (!message.equals(lastWarning)) {
            LOG.warn("{}", message);
        }
        lastWarning = message;
    }

    private static <T> Optional<T> parse(Optional<Lease> lease, String key, Function<String, T> parser) {
        try {
            return lease.flatMap(each -> Annotations.get(each, key)).map(parser);
        } catch (NumberFormatException e) {
            throw new IllegalStateException(
                    "the annotation %s of the Lease %s is invalid; an administrator must remove it"
                            .formatted(key, lease.orElseThrow().getMetadata().getName()));
        }
    }

    /** The names are too long for the key of an annotation. */
    private String keyOf(TargetSession session) {
        Placement place = session.placement();
        String names = String.join(
                " ",
                Location.InTarget.canonical(place.installation()),
                runtime.plan().name(),
                place.cluster());
        return "heartbeat.davit.io/" + UUID.nameUUIDFromBytes(names.getBytes(StandardCharsets.UTF_8));
    }

    private static AnnotatedLease leaseIn(TargetSession session) {
        return new AnnotatedLease(session.probe(), NAMESPACE_IN_TARGET, TargetPlan.INSTALLATIONS_LEASE);
    }
}
