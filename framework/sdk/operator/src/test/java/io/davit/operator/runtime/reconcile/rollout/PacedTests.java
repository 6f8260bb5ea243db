package io.davit.operator.runtime.reconcile.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.BeforeDisruption;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Template;
import io.davit.operator.runtime.reconcile.Pacing;
import io.davit.operator.runtime.reconcile.Site;
import io.davit.operator.runtime.reconcile.SteppedOperator;
import io.davit.operator.runtime.reconcile.TestNamespace;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Takes resources through paced rollouts, one reconciliation at a time. */
@Tag("slow")
abstract class PacedTests {

    static final Duration MIN_READY_TIME = Pacing.DEFAULT.minReadyTime();
    static final Duration DEADLINE = Pacing.DEFAULT.progressDeadline();
    static final RolloutAnnotation ANNOTATION = new RolloutAnnotation("sites");

    @Operator(name = "sites")
    static final class Members {
        String scheduler = "first";

        @Desired
        List<Pod> members(Site site) {
            return IntStream.range(0, site.getSpec().replicas())
                    .mapToObj(i -> Template.of("{metadata: {name: a-%d}, spec: %s}"
                                    .formatted(i, site.podSpec("schedulerName: " + scheduler)))
                            .as(Pod.class))
                    .toList();
        }

        @BeforeDisruption("members")
        void guard(Site site, Pod pod) {}
    }

    @RegisterExtension
    final TestNamespace namespace = new TestNamespace();

    @RegisterExtension
    final SteppedOperator operator = new SteppedOperator(namespace);

    final PacedSites sites = new PacedSites();

    void release(String name) {
        release(sites, name);
    }

    void release(Object bean, String name) {
        operator.start(bean, new Pacing(1, true, MIN_READY_TIME, DEADLINE, name));
    }

    /** Installs release 1 with ready resources. */
    void install(String... names) {
        namespace.create(Secret.class, "shared", "stringData: {key: first}");
        release("1");
        for (String name : names) {
            namespace.create(Secret.class, name, "stringData: {key: first}");
            namespace.createSite(name, 1);
            operator.settle(name);
            becomeReady(name);
        }
    }

    /** Installs release 1 with a resource that has two ready pods. */
    Members installMembers() {
        Members members = new Members();
        release(members, "1");
        namespace.createSite("a", 2);
        operator.settle("a");
        namespace.names(Pod.class).forEach(pod -> namespace.setReady(pod, true));
        becomeReady("a");
        return members;
    }

    void becomeReady(String name) {
        namespace.names(Deployment.class).forEach(each -> namespace.setAvailable(each, true));
        operator.settle(name);
        assertThat(namespace.condition(name, "Ready")).startsWith("True");
    }

    /** Lets {@code a} wait for release 2, which changes its settings and its pod template. */
    void awaitSecondRelease() {
        sites.scheduler = "second";
        sites.settings = "second";
        release("2");
        operator.settle("a");
        assertThat(state().phase()).isEqualTo(RolloutState.Phase.PENDING);
    }

    RolloutState state() {
        return ANNOTATION.read(namespace.get(Site.class, "a")).orElseThrow();
    }

    RolloutState.Held held() {
        return Objects.requireNonNull(state().waiting(), "the resource does not wait")
                .held();
    }

    List<String> heldObjects() {
        return names(held().objects().keySet());
    }

    List<String> names(Collection<String> objects) {
        return objects.stream().map(namespace::withoutName).toList();
    }
}
