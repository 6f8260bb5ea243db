package io.davit.operator.runtime.reconcile.dependent;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Related;
import io.davit.operator.Selection;
import io.davit.operator.Template;
import io.davit.operator.runtime.reconcile.Site;
import io.davit.operator.runtime.reconcile.SteppedOperator;
import io.davit.operator.runtime.reconcile.TestNamespace;
import io.davit.operator.runtime.reconcile.step.Report;
import io.fabric8.kubernetes.api.model.Service;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class PartialObjectsTest {

    @Operator(name = "sites")
    static final class Labeler {
        List<Service> fields = List.of();

        @Related
        Selection<Service> services(Site site) {
            return Selection.all();
        }

        @Desired(partial = true)
        List<Service> labels(Site site, List<Service> services) {
            return fields;
        }
    }

    @RegisterExtension
    final TestNamespace namespace = new TestNamespace();

    @RegisterExtension
    final SteppedOperator operator = new SteppedOperator(namespace);

    private final Labeler labeler = new Labeler();

    @BeforeEach
    void start() {
        Stream.of("api", "db", "web").forEach(name -> namespace.create(Service.class, name, "spec: {clusterIP: None}"));
        namespace.createSite("a", 1);
        operator.start(labeler);
    }

    @Test
    void rejectedObjectBlocksNoOtherAndOnlyTheFirstIsReported() {
        Report report = reconcile(
                "name: api, labels: {a: not valid}; name: db, labels: {a: not valid}; name: web, labels: {a: b}");

        assertThat(operator.writesOf(report)).containsExactly("changed Service web");
        assertThat(operator.problemsOf(report)).singleElement().asString().contains("\"api\" is invalid");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # metadata of the results   | problem
        labels: {a: b}              | return a new Service with the object's name
        name: web, uid: '1'         | return a new Service with the object's name
        name: other                 | which is not among its @Related arguments
        name: web, namespace: other | is in another namespace
        name: web; name: web        | twice
        """)
    void rejectsFieldsWithoutOneClearTarget(String metadata, String problem) {
        assertThat(operator.problemsOf(reconcile(metadata)))
                .singleElement()
                .asString()
                .startsWith("InvalidResult")
                .contains(problem);
    }

    private Report reconcile(String metadata) {
        labeler.fields = Stream.of(metadata.split("; ", -1))
                .map(each -> Template.of("metadata: {" + each + "}").as(Service.class))
                .toList();
        return operator.reconcile("a");
    }
}
