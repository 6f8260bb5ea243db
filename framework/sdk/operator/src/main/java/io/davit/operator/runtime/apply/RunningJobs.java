package io.davit.operator.runtime.apply;

import io.davit.operator.Waiting;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a change from interrupting a Job with {@code once = true}, such as a migration. */
public record RunningJobs(ApiClient api, Location location) {
    public static final String REASON = "JobRunning";

    private static final Logger LOG = LoggerFactory.getLogger(RunningJobs.class);

    /** @throws Waiting if the object is a Job that has not ended, unless it is known to be stuck before its start */
    public void requireDeletable(HasMetadata object) {
        if (object instanceof Job job && ObjectData.isUnfinishedJob(job) && !cannotStart(job)) {
            awaitEnd(job);
        }
    }

    /** @throws Waiting if the object is a Job that has not ended */
    public void awaitEnd(HasMetadata object) {
        if (ObjectData.isUnfinishedJob(object)) {
            throw new Waiting(
                    REASON,
                    "the change waits until %s has ended; %s".formatted(Kind.describe(object), describeRemedy(object)));
        }
    }

    private String describeRemedy(HasMetadata job) {
        return location instanceof Location.InTarget
                ? "an administrator of the target can stop the Job by deleting it with its pods"
                : "to stop the Job, run kubectl delete job %s -n %s --cascade=foreground"
                        .formatted(
                                job.getMetadata().getName(), job.getMetadata().getNamespace());
    }

    private boolean cannotStart(Job job) {
        try {
            return JobStart.mayBeStuck(job) && JobStart.isStuck(job, podsOf(job), this::hasFailedSetup);
        } catch (KubernetesClientException e) {
            LOG.debug("Could not find out whether {} has started: {}", Kind.describe(job), e.getMessage());
            return false;
        }
    }

    private List<Pod> podsOf(Job job) {
        String selector = String.join(
                ",",
                job.getSpec().getSelector().getMatchLabels().entrySet().stream()
                        .map(label -> label.getKey() + "=" + label.getValue())
                        .toList());
        return list(Pod.class, job, "labelSelector", selector).stream()
                .filter(pod -> pod.hasOwnerReferenceFor(job))
                .toList();
    }

    private boolean hasFailedSetup(Pod pod) {
        String selector = "type=Warning,involvedObject.uid=" + pod.getMetadata().getUid();
        return list(Event.class, pod, "fieldSelector", selector).stream()
                .anyMatch(event -> JobStart.SETUP_FAILURES.contains(String.valueOf(event.getReason())));
    }

    private <T extends HasMetadata> List<T> list(Class<T> type, HasMetadata neighbor, String option, String selector) {
        String path = Kind.of(type).path(neighbor.getMetadata().getNamespace());
        return api.list(path + "?" + option + "=" + URLEncoder.encode(selector, StandardCharsets.UTF_8), type)
                .items();
    }
}
