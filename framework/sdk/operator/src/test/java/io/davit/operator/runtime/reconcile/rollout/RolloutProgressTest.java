package io.davit.operator.runtime.reconcile.rollout;

import static io.davit.operator.runtime.reconcile.TestObjects.object;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Resources;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.Item;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RolloutProgressTest {

    @Test
    void describesNothingWithoutARollout() {
        Item unpaced = object(Item.class, "unpaced", "metadata: {annotations: {team: blue}}");
        Item settled = item("settled", "SETTLED", "");

        assertThat(RolloutProgress.isPaced(unpaced)).isFalse();
        assertThat(RolloutProgress.isPaced(settled)).isTrue();
        assertThat(RolloutProgress.describe("items", settled, List.of(settled, unpaced)))
                .isEmpty();
    }

    @Test
    void countsTheResourcesAndNamesThoseThatOthersWaitFor() {
        Item last = item("a", "PENDING", "labels: {davit.io/rollout-order: last}");
        List<Item> items = List.of(
                last,
                item("b", "STARTING", ""),
                item("c", "PENDING", ""),
                item("d", "UPDATING", ""),
                item("e", "UPDATING", ""),
                item("f", "FAILED", ""),
                item("g", "PENDING", "annotations: {davit.io/rollout: skip}"),
                item("h", "PENDING", "annotations: {davit.io/paused: 'true'}"),
                item("i", "SETTLED", ""),
                object(Item.class, "unpaced"));

        assertThat(RolloutProgress.describe("items", last, items))
                .containsExactly(
                        "1 of 9 resources are up to date: 2 updating, 1 failed, 3 waiting, 2 skipped or paused",
                        RolloutMessages.describeHalt("items", new Key("shop", "f")),
                        "Updating: shop/d, shop/e",
                        "shop/a is number 3 in line");
    }

    @Test
    void describesARolloutThatOnlySkippedResourcesLack() {
        Item skipped = item("a", "PENDING", "annotations: {davit.io/rollout: ' Skip'}");

        assertThat(RolloutProgress.describe("items", skipped, List.of(skipped)))
                .containsExactly(
                        "0 of 1 resources are up to date: 0 updating, 0 failed, 0 waiting, 1 skipped or paused");
    }

    @Test
    void predictsTheOrderFromLabelsAndReadiness() {
        List<HasMetadata> items = List.of(
                item("a", "SETTLED", "labels: {davit.io/rollout-order: Last}"),
                item("broken", "SETTLED", ""),
                item("c", "SETTLED", ""),
                item("d", "SETTLED", "labels: {davit.io/rollout-order: first}"),
                item("deleted", "SETTLED", "deletionTimestamp: '2026-01-01T00:00:00Z'"),
                item("paused", "SETTLED", "annotations: {davit.io/paused: 'true'}"),
                item("skipped", "SETTLED", "annotations: {davit.io/rollout: skip}"));

        assertThat(RolloutProgress.predictOrder(
                        items, each -> !Resources.name(each).equals("broken")))
                .containsExactly("shop/d (first)", "shop/c", "shop/a (last)", "shop/broken (not ready)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # state                    | metadata                                      | stage
        PENDING REPAIR_OR_FAILOVER |                                               | URGENT
        PENDING POSSIBLE_FAILOVER  |                                               | FRONT
        PENDING NEW                | labels: {davit.io/rollout-order: last}        | FRONT
        PENDING IN_PROGRESS CHANGE | labels: {davit.io/rollout-order: last}        | LAST
        UPDATING                   | annotations: {davit.io/paused: 'true'}        | DEFAULT
        UPDATING                   | deletionTimestamp: '2026-01-01T00:00:00Z'     |
        """)
    void needsAndEditsGoBeforeTheLabels(String state, @Nullable String metadata, Participant.@Nullable Stage stage) {
        assertThat(Participant.of(item("a", state, Objects.toString(metadata, "")), States.of(state, Instant.EPOCH)))
                .map(Participant::stage)
                .isEqualTo(Stream.ofNullable(stage).toList());
    }

    private static Item item(String name, String state, String metadata) {
        Item item = object(Item.class, name, "metadata: {uid: '1', " + metadata + "}");
        item.getMetadata()
                .getAnnotations()
                .put("sites/rollout-state", States.toJson(item, States.of(state, Instant.EPOCH)));
        return item;
    }
}
