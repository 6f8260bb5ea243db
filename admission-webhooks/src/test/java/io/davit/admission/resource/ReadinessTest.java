package io.davit.admission.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.json.Json;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.node.ObjectNode;

class ReadinessTest {

    private final ObjectNode resource = (ObjectNode) Json.parse("{\"metadata\": {\"generation\": 1}}");

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "Active")
    void aProblemThatLastsStallsTheResourceUntilItIsFixed(Readiness.Reason reason) {
        report(reason, 0);
        assertThat(report(reason, 30)).containsExactly("Ready=False", "Stalled=True");
        ObjectNode stalled = resource.deepCopy();

        report(reason, 60);
        assertThat(resource).isEqualTo(stalled);

        assertThat(report(Readiness.Reason.Active, 90)).containsExactly("Ready=True");
    }

    @Test
    void onlyAProblemThatNeedsAnEditStallsAtOnce() {
        assertThat(report(Readiness.Reason.ParameterNotFound, 0)).containsExactly("Ready=False");
        assertThat(report(Readiness.Reason.Invalid, 1)).containsExactly("Ready=False", "Stalled=True");
    }

    private List<String> report(Readiness.Reason reason, int second) {
        resource.set("status", new Readiness(reason, "").toStatus(resource, null, Instant.ofEpochSecond(second)));
        return resource.at("/status/conditions")
                .valueStream()
                .map(each ->
                        each.path("type").asString() + "=" + each.path("status").asString())
                .toList();
    }
}
