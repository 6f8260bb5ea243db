package io.davit.operator.runtime.reconcile.finalization;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Cleanup;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Reported;
import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.reconcile.Site;
import io.davit.operator.runtime.reconcile.SteppedOperator;
import io.davit.operator.runtime.reconcile.TestNamespace;
import io.fabric8.kubernetes.api.model.ConfigMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.BeanUtils;

/** A resource that has left the selector while no operator was running. */
@Tag("slow")
class UnwatchedResourcesTest {

    @Operator(name = "sites", selector = "tier")
    static final class WithDependent {
        @Desired
        ConfigMap settings(Site site) {
            return new ConfigMap();
        }
    }

    @Operator(name = "sites", selector = "tier")
    static final class WithCleanup {
        @Cleanup
        void close(Site site) {}
    }

    @Operator(name = "sites", selector = "tier", formerFieldManagers = "earlier")
    static final class WithPredecessor {
        @Reported
        Site.Status status(Site site) {
            return new Site.Status("", null);
        }
    }

    @RegisterExtension
    final TestNamespace namespace = new TestNamespace();

    @RegisterExtension
    final SteppedOperator operator = new SteppedOperator(namespace);

    @ParameterizedTest
    @ValueSource(classes = {WithDependent.class, WithCleanup.class, WithPredecessor.class})
    void isFoundByItsDependentsItsFinalizerOrItsMark(Class<?> type) {
        Object bean = BeanUtils.instantiateClass(type);
        operator.start(bean);
        namespace.createSite("a", 1);
        namespace.patch(Site.class, "a", "metadata: {labels: {tier: web}}");
        operator.settle("a");
        assertThat(isMarked()).isTrue();
        namespace.patch(Site.class, "a", "metadata: {labels: null}");
        operator.start(bean);

        operator.running().queue().enqueueUnwatched();
        operator.startQueue();

        String expected = type == WithPredecessor.class ? "" : "False NotManaged";
        TestServer.await(
                "it is found",
                () -> namespace.condition("a", "Ready").split(" the ", -1)[0].equals(expected));
    }

    private boolean isMarked() {
        return namespace.get(Site.class, "a").getMetadata().getAnnotations().containsKey("sites/managed-by-selector");
    }
}
