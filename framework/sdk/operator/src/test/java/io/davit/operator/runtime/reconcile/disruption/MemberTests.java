package io.davit.operator.runtime.reconcile.disruption;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.operator.Disruption;
import io.davit.operator.Resources;
import io.davit.operator.runtime.reconcile.Site;
import io.davit.operator.runtime.reconcile.SteppedOperator;
import io.davit.operator.runtime.reconcile.TestNamespace;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Takes the members of the resource {@code a} through their procedures, one reconciliation at a time. */
@Tag("slow")
abstract class MemberTests {

    static final String CLAIM_SPEC = "spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}";

    /** The system whose members the operator manages. */
    static final class Guard {
        final List<String> calls = new CopyOnWriteArrayList<>();
        volatile Runnable action = () -> {};

        void call(HasMetadata member, Disruption disruption) {
            calls.add((disruption.isRemoval() ? "remove " : "restart ") + Resources.name(member));
            action.run();
        }
    }

    @RegisterExtension
    final TestNamespace namespace = new TestNamespace();

    @RegisterExtension
    final SteppedOperator operator = new SteppedOperator(namespace);

    final Guard guard = new Guard();

    List<String> problems() {
        return operator.problemsOf(operator.reconcile("a"));
    }

    /** Returns the phase of each member in the roster, such as {@code a-0 ACTIVE}. */
    List<String> roster() {
        String json =
                namespace.get(Site.class, "a").getMetadata().getAnnotations().get("sites/member-state");
        return Serialization.unmarshal(json, JsonNode.class)
                .path("members")
                .valueStream()
                .map(each ->
                        each.path("name").asText() + " " + each.path("phase").asText())
                .sorted()
                .toList();
    }
}
