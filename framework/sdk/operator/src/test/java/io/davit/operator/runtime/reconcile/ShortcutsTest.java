package io.davit.operator.runtime.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.Reported;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Takes two installations of an operator through the same random events. One runs by itself, with all shortcuts. The
 * other has no work queue, and runs every step after each event, so it defers, reuses and skips nothing.
 */
@Tag("slow")
class ShortcutsTest {

    private static final int STEPS = 20;

    /** Longer than the resync interval and than the longest delay of a message. */
    private static final Duration PAUSE = Duration.ofMinutes(1);

    /** Both installations read it. The method returns this very list, as a careless client would. */
    private final List<String> plan = new ArrayList<>(List.of("free"));

    private volatile boolean outage;

    @Operator(name = "sites")
    class Awaiting {
        @Related(required = false)
        Ref<Secret> license(Site site) {
            return Ref.to("license");
        }

        @External(every = "30s", keep = true)
        Account account(Site site, Optional<Secret> license) throws IOException {
            if (outage) {
                throw new IOException("the service is down");
            }
            return new Account(plan, license.isPresent());
        }

        @Desired
        ConfigMap settings(Site site, Optional<Account> account) {
            return new ConfigMapBuilder()
                    .addToData("note", site.getSpec().note() + account)
                    .build();
        }

        @Desired
        Deployment server(Site site) {
            return site.workload(Deployment.class, "");
        }
    }

    record Account(List<String> plan, boolean licensed) {}

    @Operator(name = "sites")
    final class Reporting extends Awaiting {
        @Reported
        Site.Status status(Site site, Deployment server) {
            return new Site.Status(
                    "available "
                            + (server.getStatus() == null
                                    ? null
                                    : server.getStatus().getAvailableReplicas()),
                    null);
        }
    }

    @RegisterExtension
    final TestNamespace fastNamespace = new TestNamespace();

    @RegisterExtension
    final TestNamespace plainNamespace = new TestNamespace();

    @RegisterExtension
    final SteppedOperator fast = new SteppedOperator(fastNamespace);

    @RegisterExtension
    final SteppedOperator plain = new SteppedOperator(plainNamespace);

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Integer.getInteger("davit.sequences", 4));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void endsWithSameObjectsAndStatusAsWithoutShortcuts(int seed) {
        Random random = new Random(seed);
        Object bean = seed % 4 == 0 ? new Reporting() : new Awaiting();
        fast.start(bean);
        plain.start(bean);
        inBoth(namespace -> namespace.createSite("a", 3));
        fast.startQueue();
        settle();
        for (int step = 0; step < STEPS; step++) {
            String event = "step %d, %s".formatted(step, causeEvent(random));
            settle();
            assertThat(stateOf(fastNamespace, false)).as(event).isEqualTo(stateOf(plainNamespace, false));
            if (random.nextInt(4) == 0 || step == STEPS - 1) {
                advance(PAUSE);
                settle();
                assertThat(stateOf(fastNamespace, true)).as(event).isEqualTo(stateOf(plainNamespace, true));
            }
        }
    }

    private String causeEvent(Random random) {
        int number = random.nextInt(1000);
        switch (random.nextInt(12)) {
            case 0 -> {
                inBoth(namespace -> namespace.edit("a", "image: 'app:%d', note: n%1$d".formatted(number)));
                return "an edit";
            }
            case 1 -> {
                inBoth(namespace -> namespace.patch(Deployment.class, "a", "spec: {replicas: 7}"));
                return "drift";
            }
            case 2 -> {
                inBoth(namespace -> namespace.delete(number % 2 == 0 ? ConfigMap.class : Deployment.class, "a"));
                return "a deletion";
            }
            case 3 -> {
                inBoth(namespace -> {
                    if (namespace.names(Secret.class).contains("license")) {
                        namespace.delete(Secret.class, "license");
                    } else {
                        namespace.create(Secret.class, "license", "");
                    }
                });
                return "a related object";
            }
            case 4, 5, 6 -> {
                inBoth(namespace -> namespace.setAvailable("a", true));
                for (int i = 0; i < 3; i++) {
                    settle();
                    if (i == 2) {
                        plan.set(0, number % 3 == 0 ? plan.getFirst() : "plan " + number);
                        outage = number % 3 == 0;
                    }
                    advance(PAUSE);
                }
                settle();
                assertThat(stateOf(fastNamespace, true)).isEqualTo(stateOf(plainNamespace, true));
                outage = false;
                advance(PAUSE);
                return "resyncs";
            }
            default -> {
                // Without a pause, so that some events arrive during a reconciliation.
                for (int i = random.nextInt(4); i >= 0; i--) {
                    String condition = random.nextInt(8) == 0
                            ? "{type: Progressing, status: 'False', reason: ProgressDeadlineExceeded}"
                            : "";
                    int updated = random.nextInt(4);
                    int available = random.nextInt(4);
                    inBoth(namespace -> setProgress(namespace, updated, available, condition));
                }
                return "progress";
            }
        }
    }

    private static void setProgress(TestNamespace namespace, int updated, int available, String condition) {
        namespace.patchStatus(
                Deployment.class,
                "a",
                "observedGeneration: %d, replicas: 3, updatedReplicas: %d, readyReplicas: %d, availableReplicas: %3$d, conditions: [%s]"
                        .formatted(
                                namespace
                                        .get(Deployment.class, "a")
                                        .getMetadata()
                                        .getGeneration(),
                                updated,
                                available,
                                condition));
    }

    private void inBoth(Consumer<TestNamespace> action) {
        action.accept(fastNamespace);
        action.accept(plainNamespace);
    }

    private void advance(Duration time) {
        fast.advance(time);
        plain.advance(time);
    }

    private void settle() {
        plain.settle("a");
        plain.awaitPodLooks();
        plain.settle("a");
        fast.awaitIdle();
    }

    private static Map<String, Object> stateOf(TestNamespace namespace, boolean withMessages) {
        Map<String, Object> state = new TreeMap<>();
        state.put("settings", namespace.get(ConfigMap.class, "a").getData());
        state.put("server", namespace.get(Deployment.class, "a").getSpec());
        state.put(
                "note",
                String.valueOf(namespace.get(Site.class, "a").getStatus().note()));
        for (String type : List.of("Ready", "Reconciling", "Stalled")) {
            List<String> words = List.of(namespace.condition("a", type).split(" ", 3));
            state.put(type, withMessages ? words : words.stream().limit(2).toList());
        }
        return state;
    }
}
