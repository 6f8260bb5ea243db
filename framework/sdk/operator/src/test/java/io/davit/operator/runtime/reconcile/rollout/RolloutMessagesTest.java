package io.davit.operator.runtime.reconcile.rollout;

import static io.davit.operator.runtime.reconcile.TestObjects.object;
import static io.davit.operator.runtime.reconcile.TestObjects.resource;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.runtime.Item;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RolloutMessagesTest {

    private static final String COMMAND =
            "kubectl annotate --overwrite --field-manager=davit-admin -n shop items.example.com main davit.io/rollout";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # state             | metadata                                | later change | ending
        PENDING             |                                         | false | It waits for its turn
        PENDING CHANGE      | labels: {davit.io/rollout-order: first} | true  | It waits for its turn
        PENDING NEW unready | annotations: {davit.io/rollout: now}    | true  | It waits for its turn
        PENDING unready     |                                         | false | It goes last, because this resource is not ready
        PENDING             | labels: {davit.io/rollout-order: early} | false | It waits for its turn. The label davit.io/rollout-order is ignored, because it must be first or last
        PENDING             | annotations: {davit.io/rollout: go}     | false | It waits for its turn. The annotation davit.io/rollout is ignored, because it must be now or skip
        """)
    void waitingResourceSaysWhatWaitsAndHowToStartIt(
            String state, @Nullable String metadata, boolean later, String ending) {
        Condition condition = pending(state, RolloutState.RELEASE, Objects.toString(metadata, ""));

        assertThat(condition.getReason()).isEqualTo("WaitingForTurn");
        assertThat(condition.getMessage())
                .isEqualTo(
                        "An update for the operator's release or settings restarts pods%s; to start it now, run %s=now. %s",
                        later ? ", and a later change, such as an edit or a renewed certificate, waits with it" : "",
                        COMMAND,
                        ending);
    }

    @Test
    void skippedResourceNamesItsCauseAndHowToIncludeIt() {
        Condition condition = pending("PENDING", "Secret/shop/tls", "annotations: {davit.io/rollout: skip}");

        assertThat(condition.getReason()).isEqualTo("Skipped");
        assertThat(condition.getMessage())
                .startsWith("An update for Secret/shop/tls restarts pods")
                .endsWith("to include it, run " + COMMAND + "-");
    }

    @ParameterizedTest
    @CsvSource({
        "UpdatePending, False, RolloutHalted, true",
        "UpdatePending, True, RolloutHalted, false",
        "UpdatePending, False, Other, false",
        "Ready, False, RolloutHalted, false"
    })
    void onlyTheFailedResourceReportsAFailure(String type, String status, String reason, boolean expected) {
        assertThat(RolloutMessages.reportsFailure(new Condition(null, "", null, reason, status, type)))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "SETTLED, PENDING, NORMAL UpdatePending",
        "PENDING, STARTING,",
        "STARTING, UPDATING, NORMAL UpdateStarted",
        "UPDATING, UPDATING,",
        "UPDATING, FAILED, WARNING RolloutHalted",
        "FAILED, FAILED,",
        "UPDATING, SETTLED,"
    })
    void recordsAnEventOnlyWhenAPhaseBegins(String before, String after, @Nullable String expected) {
        List<String> events = new ArrayList<>();

        RolloutMessages.recordEvent(
                (object, type, reason, message) -> events.add(type + " " + reason),
                resource(),
                States.of(before, Instant.EPOCH),
                States.of(after, Instant.EPOCH));

        assertThat(events).isEqualTo(Stream.ofNullable(expected).toList());
    }

    private static Condition pending(String state, String cause, String metadata) {
        return RolloutMessages.pending(
                object(Item.class, "main", "metadata: {" + metadata + "}"),
                Objects.requireNonNull(States.of(state, cause, Instant.EPOCH).waiting()),
                Optional.empty());
    }
}
