package io.davit.operator.plan;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.Cleanup;
import io.davit.operator.External;
import io.davit.operator.ExternalIdentity;
import io.davit.operator.Reported;
import io.davit.operator.Task;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.concurrent.Flow;
import org.junit.jupiter.api.Test;

class SideEffectValidatorTest {
    record Spec(boolean cancel, String table) {}

    record Status(long rows) {}

    @Group("example.com")
    @Version("v1")
    static class Export extends CustomResource<Spec, Status> {}

    abstract static class Exports {
        @External(timeout = "soon")
        abstract Flow.Publisher<String> stream(Export export);

        @Cleanup("steam")
        abstract void drop(Export export);

        @Task(attempts = 0, cancelledBy = "spec.table")
        abstract String copy(Export export, ExternalIdentity identity);

        @Task(cancelledBy = "spec.cancel")
        abstract Status count(Export export);

        @Reported
        abstract Status status(Export export);
    }

    @Test
    void reportsInvalidExternalTaskAndCleanupMethods() {
        assertThatThrownBy(() -> OperatorPlan.of(Exports.class))
                .hasMessageContainingAll(
                        "Exports.stream returns a Publisher, which cannot be awaited",
                        "Exports.stream: timeout = 'soon' is not a valid interval",
                        "Exports.stream manages an external resource; add a @Cleanup",
                        "Exports.drop: 'steam' is not an @External method",
                        "Exports.copy returns String; a task returns the resource's status or nothing",
                        "Exports.copy: attempts must be at least 1",
                        "Exports.copy: cancelledBy = 'spec.table' is not a boolean field of Export",
                        "Exports.copy takes an ExternalIdentity",
                        "Exports.status would overwrite the status of a task; take 'count'")
                .hasMessageNotContaining("spec.cancel");
    }
}
