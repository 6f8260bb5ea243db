package io.davit.operator.runtime.leaderelection;

import io.davit.operator.runtime.schedule.Platform;
import io.fabric8.kubernetes.api.model.authentication.SelfSubjectReview;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leadership of a process outside the cluster, which has no Lease of its own. It leads only while no installation
 * of its operators is running, because an older or newer build would undo that installation's work.
 *
 * <p>A Lease in the developer's namespace would not exclude the installed operator.
 */
public final class OutOfClusterLeadership implements Leadership {
    private static final Logger LOG = LoggerFactory.getLogger(OutOfClusterLeadership.class);
    private static final String OVERRIDE = "set davit.operator.leader-election.enabled=false";

    private final KubernetesClient client;
    private final InstalledLeases installed;
    private final Duration interval;
    private final Platform platform;
    private final Runnable onStartedLeading;
    private final Runnable onStoppedLeading;
    private final Thread thread;
    private volatile boolean leading;
    private volatile boolean closed;
    private volatile int term;
    private String loggedObstacle = "";

    public OutOfClusterLeadership(
            KubernetesClient client,
            InstalledLeases installed,
            Duration interval,
            Platform platform,
            Runnable onStartedLeading,
            Runnable onStoppedLeading) {
        this.client = client;
        this.installed = installed;
        this.interval = interval;
        this.platform = platform;
        this.onStartedLeading = onStartedLeading;
        this.onStoppedLeading = onStoppedLeading;
        this.thread = platform.newThread(Platform.ThreadType.DAEMON, "standby", this::poll);
    }

    @Override
    public void start() {
        thread.start();
    }

    @Override
    public boolean isLeading() {
        return leading;
    }

    @Override
    public int term() {
        return term;
    }

    @Override
    public synchronized void close() {
        closed = true;
        leading = false;
        thread.interrupt();
    }

    private void poll() {
        try {
            while (!closed && check()) {
                platform.sleep(interval);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether to check again. An API server that does not respond changes nothing. */
    private boolean check() {
        try {
            Optional<List<Lease>> leases = listLeases();
            if (leases.isPresent()) {
                installed.findUnexpired(leases.get(), platform.nanoTime()).ifPresentOrElse(this::standBy, this::lead);
            } else if (isServiceAccount()) {
                lead(); // with credentials of its own, this process is an installation itself
                return false;
            } else {
                standBy("it may not list Leases, and so cannot tell whether the operator is installed. If it is not, "
                        + OVERRIDE);
            }
        } catch (KubernetesClientException e) {
            if (!leading && !closed) {
                standBy("it cannot tell whether the operator is installed: " + e.getMessage());
            }
        }
        return true;
    }

    /** Returns nothing if that is forbidden. */
    private Optional<List<Lease>> listLeases() {
        try {
            return Optional.of(client.leases()
                    .inAnyNamespace()
                    .withoutField("metadata.namespace", "kube-node-lease")
                    .list()
                    .getItems());
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private boolean isServiceAccount() {
        return client.resource(new SelfSubjectReview())
                .create()
                .getStatus()
                .getUserInfo()
                .getUsername()
                .startsWith("system:serviceaccount:");
    }

    private synchronized void lead() {
        if (!leading && !closed) {
            if (!loggedObstacle.isEmpty()) {
                LOG.info("No installation of the operator is running, so this process takes over");
                loggedObstacle = "";
            }
            leading = true;
            onStartedLeading.run();
        }
    }

    private void standBy(Lease lease) {
        standBy(
                ("the installed operator has the Lease %s/%s. This process takes over when that has expired, so scale the"
                                + " operator's Deployment in the namespace %1$s to zero. To run both, %s")
                        .formatted(
                                lease.getMetadata().getNamespace(),
                                lease.getMetadata().getName(),
                                OVERRIDE));
    }

    private synchronized void standBy(String obstacle) {
        if (!obstacle.equals(loggedObstacle)) {
            loggedObstacle = obstacle;
            LOG.warn("This process does not reconcile, because {}", obstacle);
        }
        if (leading) {
            leading = false;
            term = term + 1;
            onStoppedLeading.run();
        }
    }
}
