package io.davit.generator.change;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.davit.generator.samples.webpage.WebPage;
import io.davit.operator.Cleanup;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Task;
import io.davit.operator.plan.OperatorPlan;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RecordedMethodTest {

    record Bucket(String id, String region, Set<String> tags, Map<String, Instant> times, Optional<URI> url) {}

    record RenamedBucket(String arn, String region, String tags, Map<String, Instant> times, Optional<URI> url) {}

    @JsonIgnoreProperties({"tags", "times", "url"})
    record DeclaredBucket(
            @JsonProperty("id") String arn,
            @JsonAlias("region") String location,
            int added) {}

    interface Base<T> {
        @External(keep = true)
        T bucket(WebPage page, Optional<T> bucket);
    }

    interface First extends Base<Bucket> {
        @External(keep = true)
        String signUp(WebPage page, Optional<String> signUp);

        @Task
        void importData(WebPage page);
    }

    interface Renamed extends Base<RenamedBucket> {
        @External(keep = true)
        String register(WebPage page, Optional<String> register);

        @Task
        void loadData(WebPage page);
    }

    @Operator(retiredMethods = "importData")
    interface Declared extends Base<DeclaredBucket> {
        @External(keep = true, name = "signUp")
        String register(WebPage page, Optional<String> register);
    }

    static final class Handle {
        final String id;

        Handle(String id) {
            this.id = id;
        }
    }

    record Session(Runnable close, List<Handle> handles) {}

    interface Unstorable extends Base<Session> {
        @External
        Thread worker(WebPage page);

        @External
        Thread unstored(WebPage page);

        @Cleanup
        void stop(WebPage page, Optional<Thread> worker);
    }

    private static final String BASELINE = OperatorBaseline.serialize(List.of(OperatorPlan.of(First.class)));

    @Test
    void reportsUndeclaredChangesOfMethodsTasksAndFields() {
        assertThat(OperatorBaseline.changesSince(BASELINE, List.of(OperatorPlan.of(Renamed.class))))
                .map(change -> change.location().replace("webpages.example.com ", ""))
                .containsExactly("bucket.id", "bucket.tags[]", "importData", "signUp");
    }

    @Test
    void acceptsDeclaredChanges() {
        assertThat(OperatorBaseline.changesSince(BASELINE, List.of(OperatorPlan.of(Declared.class))))
                .isEmpty();
    }

    @Test
    void readsABaselineWithoutMethods() {
        assertThat(OperatorBaseline.changesSince(
                        "operators: [{name: webpages.example.com, resource: webpages.example.com, dependents: []}]",
                        List.of(OperatorPlan.of(First.class))))
                .isEmpty();
    }

    @Test
    void reportsOnlyResultsThatMustBeStoredAndCannotBe() {
        List<String> errors = new ArrayList<>();
        List<String> warnings = new ArrayList<>();

        StoredResult.check(OperatorPlan.of(First.class), errors::add, warnings::add);
        StoredResult.check(OperatorPlan.of(Unstorable.class), errors::add, warnings::add);

        assertThat(errors)
                .hasSize(2)
                .anyMatch(error -> error.contains("Runnable at bucket.close"))
                .anyMatch(error -> error.contains("Handle at bucket.handles[]"));
        assertThat(warnings).singleElement().asString().contains("Thread at worker");
    }
}
