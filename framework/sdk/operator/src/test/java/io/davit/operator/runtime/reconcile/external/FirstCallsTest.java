package io.davit.operator.runtime.reconcile.external;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Progress;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.runtime.reconcile.Site;
import io.davit.operator.runtime.reconcile.SteppedOperator;
import io.davit.operator.runtime.reconcile.TestNamespace;
import io.davit.operator.runtime.reconcile.step.Report;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The operator restarts while its external service hangs. */
class FirstCallsTest {

    @Operator(name = "sites")
    final class Stored {
        @Related
        Ref<Secret> login(Site site) {
            return Ref.to("login");
        }

        @External(keep = true)
        String id(Site site, Secret login, Optional<String> id, Progress<String> progress) throws InterruptedException {
            return respond();
        }

        @Desired
        ConfigMap page(Site site, String id) {
            return withId(id);
        }
    }

    @Operator(name = "sites")
    final class Unstored {
        @External(keep = true)
        String id(Site site, Progress<String> progress) throws InterruptedException {
            return respond();
        }

        @Desired("optional")
        ConfigMap optional(Site site, Optional<String> id) {
            return withId(id.orElse("none"));
        }

        @Desired
        Deployment server(Site site, String id) {
            return site.workload(Deployment.class, "");
        }

        @Desired("pages")
        List<ConfigMap> pages(Site site, String id) {
            return List.of("one", "two").stream()
                    .map(name -> withId(id)
                            .edit()
                            .withNewMetadata()
                            .withName(name)
                            .endMetadata()
                            .build())
                    .toList();
        }
    }

    @Operator(name = "sites")
    final class Unawaited {
        @External(keep = true, awaited = false)
        String id(Site site, Progress<String> progress) throws InterruptedException {
            return respond();
        }

        @Desired
        ConfigMap page(Site site, String id) {
            return withId(id);
        }
    }

    @RegisterExtension
    final TestNamespace namespace = new TestNamespace();

    @RegisterExtension
    final SteppedOperator operator = new SteppedOperator(namespace);

    private volatile CountDownLatch response = new CountDownLatch(0);

    @BeforeEach
    void createResource() {
        namespace.create(Secret.class, "login", "stringData: {token: first}");
        namespace.createSite("a", 1);
    }

    @Test
    void storedResultRepairsDrift() {
        restart(new Stored());
        namespace.delete(ConfigMap.class, "a");

        assertThat(operator.step("a")).containsExactly("created ConfigMap a");
        assertThat(namespace.get(ConfigMap.class, "a").getData()).containsEntry("id", "id-1");
        assertThat(ready()).startsWith("True");
    }

    @Test
    void storedResultOfOtherArgumentsIsNotUsed() {
        restart(new Stored());
        namespace.patch(Secret.class, "login", "stringData: {token: second}");
        namespace.delete(ConfigMap.class, "a");

        assertThat(operator.step("a")).isEmpty();
        assertThat(ready()).startsWith("False Progressing");
    }

    @Test
    void storedResultMakesNoResourceReady() {
        restart(new Stored());
        namespace.patchStatus(Site.class, "a", "conditions: []");
        namespace.delete(ConfigMap.class, "a");

        assertThat(operator.step("a")).containsExactly("created ConfigMap a");
        assertThat(ready()).startsWith("False Progressing");
    }

    @Test
    void completeResourceStaysAsItIsForFiveMinutes() {
        restart(new Unstored());

        Report report = operator.reconcile("a");
        assertThat(operator.writesOf(report)).isEmpty();
        assertThat(report.requeue().time()).isEqualTo(operator.now().plus(Duration.ofMinutes(5)));
        assertThat(ready()).startsWith("True");

        operator.advance(Duration.ofMinutes(5));
        operator.reconcile("a");
        assertThat(ready()).startsWith("False Progressing");
    }

    @Test
    void resourceWithoutItsOnlyObjectIsNotReady() {
        restart(new Unstored());
        namespace.delete(Deployment.class, "a");

        operator.reconcile("a");

        assertThat(ready()).startsWith("False Progressing");
    }

    @Test
    void resourceThatLosesOneOfSeveralObjectsIsNotReady() {
        restart(new Unstored());
        operator.reconcile("a");
        namespace.delete(ConfigMap.class, "two");

        operator.reconcile("a");

        assertThat(ready()).startsWith("False Progressing");
    }

    @Test
    void resourceWithAnUnavailableWorkloadIsNotReady() {
        restart(new Unstored());
        namespace.setAvailable("a", false);

        operator.reconcile("a");

        assertThat(ready()).startsWith("False Progressing");
    }

    @Test
    void callThatIsNotAwaitedStillCountsWhileAnObjectNeedsIt() {
        response = new CountDownLatch(1);
        operator.start(new Unawaited());
        operator.reconcile("a");
        assertThat(ready()).startsWith("False Progressing");

        response.countDown();
        restart(new Unawaited());
        namespace.edit("a", "note: edited");
        operator.reconcile("a");
        assertThat(ready()).startsWith("True");
    }

    private void restart(Object bean) {
        operator.start(bean);
        operator.reconcile("a");
        operator.awaitCalls();
        operator.settle("a");
        namespace.names(Deployment.class).forEach(name -> namespace.setAvailable(name, true));
        operator.settle("a");
        assertThat(ready()).startsWith("True");
        response = new CountDownLatch(1);
        operator.start(bean);
    }

    private String ready() {
        return namespace.condition("a", "Ready");
    }

    private String respond() throws InterruptedException {
        response.await();
        return "id-1";
    }

    private static ConfigMap withId(String id) {
        return new ConfigMapBuilder().addToData("id", id).build();
    }
}
