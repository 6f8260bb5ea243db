package io.davit.operator.runtime.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.External;
import io.davit.operator.Now;
import io.davit.operator.Operator;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.Reported;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Counts the method calls that the resyncs of {@code @External} methods cause. */
@Tag("slow")
class ResyncsTest {

    private static final Duration INTERVAL = Duration.ofMinutes(1);

    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final AtomicReference<String> plan = new AtomicReference<>("free");

    @Operator(name = "sites")
    final class Accounts {
        @Related(required = false)
        Ref<Secret> credentials(Site site) {
            return Ref.to("credentials");
        }

        @External(every = "1m", keep = true)
        String plan(Site site, Optional<Secret> credentials) throws IOException {
            calls.add("plan");
            if ("".equals(plan.get())) {
                throw new IOException("the service is down");
            }
            return String.valueOf(plan.get());
        }

        @Reported
        Site.Status status(Site site, String plan) {
            calls.add("status");
            return new Site.Status(plan, null);
        }
    }

    @Operator(name = "sites")
    final class Opaque {
        @External(every = "1m", keep = true)
        AtomicReference<String> plan(Site site) {
            return plan;
        }

        @Reported
        Site.Status status(Site site, AtomicReference<String> plan) {
            calls.add("status");
            return new Site.Status(plan.get(), null);
        }
    }

    @Operator(name = "sites")
    final class Rare {
        @External(every = "9m", keep = true)
        String plan(Site site) {
            return "free";
        }

        @Reported
        Site.Status status(Site site, String plan) {
            calls.add("status");
            return new Site.Status(plan, null);
        }
    }

    @Operator(name = "sites")
    final class Timed {
        @External(every = "1m", keep = true)
        String plan(Site site) {
            return "free";
        }

        @Reported
        Site.Status status(Site site, String plan, Now now) {
            calls.add("status");
            return new Site.Status(plan, null);
        }
    }

    @RegisterExtension
    final TestNamespace namespace = new TestNamespace();

    @RegisterExtension
    final SteppedOperator operator = new SteppedOperator(namespace);

    @Test
    void callsOnlyTheMethodUntilItsResultDiffers() {
        install(new Accounts());
        assertThat(resync()).containsExactly("plan");
        assertThat(resync()).containsExactly("plan");

        plan.set("paid");

        assertThat(resync()).containsExactly("plan", "status");
        assertThat(note()).isEqualTo("paid");
    }

    @Test
    void reportsFailureAndRecovery() {
        install(new Accounts());

        plan.set("");
        assertThat(resync()).containsOnlyOnce("plan");
        assertThat(namespace.condition("a", "Ready")).startsWith("False").contains("the service is down");

        plan.set("free");
        resync();
        assertThat(namespace.condition("a", "Ready")).startsWith("True");
    }

    @Test
    void repairsStatusThatAnotherClientHasChanged() {
        install(new Accounts());
        namespace.patchStatus(Site.class, "a", "note: wrong");
        operator.awaitIdle();

        resync();

        assertThat(note()).isEqualTo("free");
    }

    @Test
    void runsAllMethodsEveryTenMinutes() {
        install(new Accounts());
        for (int minute = 1; minute < 10; minute++) {
            assertThat(resync()).containsExactly("plan");
        }

        assertThat(resync()).containsExactly("plan", "status");
    }

    @Test
    void runsAllMethodsEveryTenMinutesWhateverTheInterval() {
        operator.start(new Rare());
        namespace.createSite("a", 1);
        operator.startQueue();
        operator.awaitIdle();
        List<Integer> minutes = new ArrayList<>();

        for (int minute = 1; minute <= 40; minute++) {
            if (resync().contains("status")) {
                minutes.add(minute);
            }
        }

        assertThat(minutes).hasSizeGreaterThanOrEqualTo(4);
    }

    @Test
    void reconcilesIfAnyMethodTakesTheTime() {
        install(new Timed());

        assertThat(resync()).containsExactly("status");
    }

    @Test
    void reconcilesAfterResultThatIsNotPlainData() {
        install(new Opaque());

        assertThat(resync()).containsExactly("status");
    }

    /** The first resync follows a write, so it runs all methods. */
    private void install(Object bean) {
        operator.start(bean);
        namespace.createSite("a", 1);
        operator.startQueue();
        operator.awaitIdle();
        assertThat(resync()).contains("status");
    }

    private List<String> resync() {
        calls.clear();
        operator.advance(INTERVAL);
        operator.awaitIdle();
        return List.copyOf(calls);
    }

    private String note() {
        return String.valueOf(namespace.get(Site.class, "a").getStatus().note());
    }
}
