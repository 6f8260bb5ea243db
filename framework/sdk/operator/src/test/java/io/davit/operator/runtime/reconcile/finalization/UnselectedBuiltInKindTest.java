package io.davit.operator.runtime.reconcile.finalization;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Cleanup;
import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Waiting;
import io.davit.operator.runtime.reconcile.SteppedOperator;
import io.davit.operator.runtime.reconcile.TestNamespace;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** For a built-in kind, the label is the request, so removing it has the effect of a deletion. */
@Tag("slow")
class UnselectedBuiltInKindTest {

    @Operator(name = "identities", selector = "tier=managed")
    static final class Identities {
        final List<String> calls = new CopyOnWriteArrayList<>();
        volatile Runnable closing = () -> {};

        @External
        String account(ServiceAccount resource, Optional<String> account) {
            calls.add("open " + account.orElse("new"));
            return account.orElseGet(() -> "id-" + calls.size());
        }

        @Cleanup("account")
        void close(ServiceAccount resource, Optional<String> account) {
            calls.add("close " + account.orElse("none"));
            closing.run();
        }

        @Desired
        ConfigMap settings(ServiceAccount resource) {
            return new ConfigMap();
        }
    }

    @RegisterExtension
    final TestNamespace namespace = new TestNamespace();

    @RegisterExtension
    final SteppedOperator operator = new SteppedOperator(namespace);

    private final Identities identities = new Identities();

    @BeforeEach
    void install() {
        operator.start(identities);
        namespace.create(ServiceAccount.class, "a", "metadata: {labels: {tier: managed}}");
        operator.settle("a");
    }

    @Test
    void isCleanedUpAndLosesItsMark() {
        select(false);

        operator.finish("a");

        assertThat(identities.calls).containsExactly("open new", "close id-1");
        assertThat(namespace.names(ConfigMap.class)).isEmpty();
        assertThat(resource().getFinalizers()).isEmpty();
        assertThat(resource().getMetadata().getAnnotations()).doesNotContainKey("identities/managed-by-selector");
    }

    @Test
    void isNotCleanedUpWhileItIsPaused() {
        namespace.patch(ServiceAccount.class, "a", "metadata: {labels: null, annotations: {davit.io/paused: 'true'}}");

        operator.postpone("a");

        assertThat(identities.calls).containsExactly("open new");
        assertThat(namespace.names(ConfigMap.class)).containsExactly("a");
        namespace.awaitEvent("Warning Paused");
    }

    @Test
    void failedCleanupKeepsTheMarkAndIsReportedInAnEvent() {
        identities.closing = UnselectedBuiltInKindTest::refuse;
        select(false);

        assertThat(operator.postpone("a")).isEqualTo(Requeue.WITH_BACKOFF);

        assertThat(resource().getMetadata().getAnnotations())
                .containsEntry("identities/managed-by-selector", "tier=managed");
        assertThat(namespace.names(ConfigMap.class)).containsExactly("a");
        namespace.awaitEvent("Warning Refused");
    }

    @Test
    void returnDuringItsCleanupWaitsForThatAndStartsOverIfItHasSucceeded() {
        Semaphore end = new Semaphore(0);
        identities.closing = end::acquireUninterruptibly;
        select(false);
        operator.postpone("a");

        select(true);
        assertThat(problems()).containsExactly("Stopping state: its cleanup has not finished yet");
        end.release();
        operator.awaitCalls();

        assertThat(problems()).isEmpty();
        assertThat(identities.calls).containsExactly("open new", "close id-1", "open new");
    }

    @Test
    void returnAfterAFailedCleanupDoesNotAssumeThatItsAccountIsGone() {
        identities.closing = UnselectedBuiltInKindTest::refuse;
        select(false);
        operator.postpone("a");

        select(true);

        assertThat(problems()).singleElement().asString().startsWith("CleanupInterrupted");
        assertThat(identities.calls).hasSize(2);
    }

    private static void refuse() {
        throw new Waiting("Refused", "the service refuses");
    }

    private void select(boolean selected) {
        namespace.patch(
                ServiceAccount.class, "a", "metadata: {labels: {tier: %s}}".formatted(selected ? "managed" : "other"));
    }

    private ServiceAccount resource() {
        return namespace.get(ServiceAccount.class, "a");
    }

    private List<String> problems() {
        return operator.problemsOf(operator.reconcile("a"));
    }
}
