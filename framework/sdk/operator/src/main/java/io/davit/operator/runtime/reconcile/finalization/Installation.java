package io.davit.operator.runtime.reconcile.finalization;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.plan.ExternalPlan;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.davit.operator.runtime.reconcile.step.Commands;
import io.davit.operator.runtime.reconcile.step.CurrentResource;
import io.davit.operator.runtime.state.InstallationMark;
import io.davit.operator.runtime.status.Problem;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and writes the {@link InstallationMark} of an operator's resources. */
public final class Installation {

    private static final Logger LOG = LoggerFactory.getLogger(Installation.class);

    private static final String NOT_MANAGED = "NotManaged";

    private final InstallationMark mark;
    private final boolean marksResources;
    private final AtomicBoolean warned = new AtomicBoolean();

    public Installation(OperatorPlan plan) {
        this.mark = new InstallationMark(plan.name(), plan.selector());
        this.marksResources = new ExternalPlan(plan).marksResources();
    }

    /** Marks a resource for which this installation is responsible. */
    public void adopt(CurrentResource resource) {
        if (marksResources) {
            write(resource, mark.adopt(markOf(resource.get()), labelsOf(resource.get())));
        }
    }

    /** Removes the mark of a resource that was cleaned up or released. */
    public void release(CurrentResource resource) {
        if (marksResources && !resource.get().isMarkedForDeletion()) {
            write(resource, "");
        }
    }

    /** @param watched whether this process has reconciled the resource */
    public InstallationMark.Owner ownerOfUnselected(HasMetadata resource, boolean watched) {
        return mark.ownerOfUnselected(markOf(resource), labelsOf(resource), watched);
    }

    boolean isMarkedAsOwn(HasMetadata resource) {
        return ownerOfUnselected(resource, false) == InstallationMark.Owner.THIS_INSTALLATION;
    }

    /** Explains why nothing happens for a resource that has left this installation's selector. */
    public Problem describeUnselected() {
        return new Problem(
                null,
                Problem.Severity.STALLED,
                NOT_MANAGED,
                "the resource is not managed, because its labels do not match the operator's selector '%s'; its objects are left as they are"
                        .formatted(mark.selector()));
    }

    /** Explains why a resource outside the selector is left as it is. */
    public Problem describeUnowned(HasMetadata resource) {
        return new Problem(
                null,
                Problem.Severity.STALLED,
                NOT_MANAGED,
                "left as it is, because it is outside the selector '%s' and may belong to another installation; otherwise restart the operator after: %s '%s=%s'"
                        .formatted(
                                mark.selector(), Commands.annotate(resource), mark.annotationKey(), mark.selector()));
    }

    private void write(CurrentResource resource, String value) {
        HasMetadata current = resource.get();
        if (value.equals(markOf(current))) {
            return;
        }
        ObjectNode metadata = JsonNodeFactory.instance.objectNode();
        metadata.putObject("annotations").put(mark.annotationKey(), value.isEmpty() ? null : value);
        try {
            resource.patchMetadata(current, metadata);
        } catch (KubernetesClientException e) {
            // The RBAC rules of an earlier release, or an admission policy, must not stop the reconciliation.
            if (e.getCode() != 403 && !ApiClient.isInvalid(e)) {
                throw e;
            }
            if (!warned.getAndSet(true)) {
                LOG.warn(
                        "Could not mark {}, so the operator does not notice if it leaves the selector while the operator is down: {}",
                        Kind.describe(current),
                        e.getMessage());
            }
        }
    }

    private String markOf(HasMetadata resource) {
        return Annotations.get(resource, mark.annotationKey()).orElse("");
    }

    private static Map<String, String> labelsOf(HasMetadata resource) {
        return Objects.requireNonNullElse(resource.getMetadata().getLabels(), Map.of());
    }
}
