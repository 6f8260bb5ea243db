package io.davit.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.Check;
import io.davit.operator.Cleanup;
import io.davit.operator.Derived;
import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Live;
import io.davit.operator.Operator;
import io.davit.operator.Outcome;
import io.davit.operator.Problems;
import io.davit.operator.Ready;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.Reported;
import io.davit.operator.Selection;
import io.davit.operator.TargetCluster;
import io.davit.operator.Webhook;
import io.davit.operator.plan.StepValidatorTest.Thing;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class IneffectiveDeclarationsTest {

    @Operator(releaseUnselected = true)
    interface Ignored {
        @Check
        boolean valid(Thing thing);

        @Related(required = false)
        Selection<Pod> pods(Thing thing);

        @Related(required = false)
        Ref<Secret> login(Thing thing);

        @Related(anyNamespace = true)
        Ref<Node> node(Thing thing);

        @Ready
        boolean hasAddress(Thing thing, Node node);

        @Desired(partial = true, keep = true)
        Secret mark(@Live Thing thing, Secret login);

        @Desired
        PersistentVolumeClaim data(@Ready Thing thing, @Ready Optional<PersistentVolumeClaim> data);

        @External
        Pod remote(Thing thing, @Ready @Live Optional<PersistentVolumeClaim> data);

        @Derived
        String address(Thing thing, @Ready Pod remote);

        @TargetCluster
        String site(Thing thing);

        @Cleanup
        void close(Thing thing, @Ready List<Pod> pods);
    }

    @Operator(name = "secrets", orderedTeardown = true)
    interface BuiltIn {
        @Reported
        Condition shared(Secret secret);
    }

    @Webhook(name = "nodes", namespaceSelector = "team=a")
    interface Nodes {
        @Check
        boolean valid(Node node);
    }

    @Operator(selector = "team=a", releaseUnselected = true, orderedTeardown = true)
    interface Effective {
        @Related(required = false)
        Ref<Secret> watchedOnly(Thing thing);

        @Related(required = false)
        Ref<Secret> login(Thing thing);

        @Ready
        boolean hasPassword(Thing thing, Secret login);

        @Desired(
                anyNamespace = true,
                kinds = {Node.class, Secret.class})
        List<HasMetadata> copies(Thing thing, Secret login);

        @Derived
        String user(Thing thing, @Ready Outcome<Secret> login);

        @TargetCluster(retired = Secret.class)
        String formerSite(Thing thing);
    }

    interface Misdeclared {
        @Desired
        Optional<Secret> login(Thing thing, @Live Optional<Secret> login);

        @Desired
        Pod server(Thing thing, Problems problems);

        @Related
        Ref<Node> node(Thing thing, @Live Pod server);

        @Derived
        String user(Thing thing, Outcome<Secret> login, @Live Optional<Node> node);

        @Reported
        Condition healthy(Thing thing, Problems problems, Pod server);
    }

    @Test
    void rejectsWhatWouldBeIgnored() {
        assertThatThrownBy(() -> OperatorPlan.of(Ignored.class))
                .hasMessageContainingAll(
                        "Ignored: releaseUnselected has no effect",
                        "Ignored.valid returns a value",
                        "Ignored.pods: required = false has no effect on a Selection",
                        "Ignored.login: required = false has no effect, because every method",
                        "Ignored.node: anyNamespace has no effect",
                        "Ignored.hasAddress is never called",
                        "Ignored.mark is partial, so it never deletes objects",
                        "Ignored.mark: @Live has no effect on 'thing'",
                        "Ignored.data: @Ready has no effect on 'thing'",
                        "Ignored.data: @Ready has no effect on 'data'",
                        "Ignored.remote: @Ready has no effect on 'data'",
                        "Ignored.address: @Ready has no effect on 'remote'",
                        "Ignored.site selects a target for no objects",
                        "Ignored.close: @Ready has no effect on 'pods'");
        assertThatThrownBy(() -> OperatorPlan.of(BuiltIn.class))
                .hasMessageContainingAll(
                        "BuiltIn: orderedTeardown has no effect", "BuiltIn.shared returns a condition");
        assertThatThrownBy(() -> WebhookPlan.of(Nodes.class))
                .hasMessageContainingAll("Nodes: namespaceSelector has no effect", "Nodes.valid returns a value");
    }

    @Test
    void acceptsTheSameAttributesWhereTheyHaveAnEffect() {
        assertThat(OperatorPlan.of(Effective.class).steps()).hasSize(6);
    }

    @Test
    void recommendsTheDeclarationThatWorks() {
        assertThatThrownBy(() -> OperatorPlan.of(Misdeclared.class))
                .hasMessageContainingAll(
                        "Misdeclared.login receives the live objects of 'login' anyway",
                        "Misdeclared.server takes the Problems; only a @Reported method",
                        "Misdeclared.node: 'server' is @Live, so it may not exist yet; declare it as Optional<Pod>",
                        "Misdeclared.user: 'login' may be absent; declare it as Outcome<Optional<Secret>>",
                        "Misdeclared.user: @Live applies only to the dependents of a @Desired method, not to 'node'",
                        "Misdeclared.healthy could not report the Problems while it waits for 'server'");
    }
}
