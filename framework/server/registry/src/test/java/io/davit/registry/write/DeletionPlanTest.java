package io.davit.registry.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.kinds.DeletionRules;
import io.davit.model.meta.Meta;
import io.davit.registry.TestRegistry;
import io.davit.registry.write.DeleteRequest.Propagation;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class DeletionPlanTest {

    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05.678Z");
    private static final DeletionRules DEFAULT_RULES = DeletionRules.DEFAULT;

    /** Uses the requested grace period, or 30 seconds by default. */
    private static final DeletionRules GRACEFUL_RULES = new DeletionRules() {
        @Override
        public Long gracePeriodSeconds(ObjectNode object, @Nullable Long requested) {
            return requested == null ? 30 : requested;
        }
    };

    @Test
    void deletesImmediatelyWithoutFinalizers() {
        assertThat(plan(objectWithFinalizers(), DEFAULT_RULES, null, null)).isInstanceOf(DeletionPlan.Remove.class);
    }

    @Test
    void setsTheDeletionTimestampWithFinalizers() {
        Meta marked = markedMetadata(plan(objectWithFinalizers("example.com/f"), DEFAULT_RULES, null, null));

        assertThat(marked.deletionTimestamp()).isEqualTo("2026-01-02T03:04:05Z");
        assertThat(marked.deletionGracePeriodSeconds()).isZero();
        assertThat(marked.finalizers()).containsExactly("example.com/f");
        assertThat(marked.generation()).isEqualTo(2);
    }

    @Test
    void doesNotModifyItsInput() {
        ObjectNode object = objectWithFinalizers("example.com/f");
        ObjectNode copy = object.deepCopy();
        plan(object, GRACEFUL_RULES, null, Propagation.FOREGROUND);

        assertThat(object).isEqualTo(copy);
    }

    @Test
    void ignoresRepeatedDeletionOfTerminatingObject() {
        DeletionPlan first = plan(objectWithFinalizers("example.com/f"), DEFAULT_RULES, null, null);

        assertThat(plan(markedObject(first), DEFAULT_RULES, null, null)).isInstanceOf(DeletionPlan.NoOp.class);
    }

    @Test
    void foregroundDeletionWaitsForDependents() {
        assertThat(markedMetadata(plan(objectWithFinalizers(), DEFAULT_RULES, null, Propagation.FOREGROUND))
                        .finalizers())
                .containsExactly("foregroundDeletion");
        assertThat(markedMetadata(plan(objectWithFinalizers("example.com/f"), DEFAULT_RULES, null, Propagation.ORPHAN))
                        .finalizers())
                .containsExactly("example.com/f", "orphan");
    }

    @Test
    void backgroundDeletionDoesNotWait() {
        assertThat(plan(objectWithFinalizers("orphan"), DEFAULT_RULES, null, Propagation.BACKGROUND))
                .isInstanceOf(DeletionPlan.Remove.class);
        assertThat(plan(objectWithFinalizers("foregroundDeletion"), DEFAULT_RULES, null, Propagation.BACKGROUND))
                .isInstanceOf(DeletionPlan.Remove.class);
    }

    @Test
    void replacesGcFinalizerWhenPropagationPolicyChanges() {
        ObjectNode first =
                markedObject(plan(objectWithFinalizers("example.com/f"), DEFAULT_RULES, null, Propagation.FOREGROUND));

        assertThat(markedMetadata(plan(first, DEFAULT_RULES, null, Propagation.ORPHAN))
                        .finalizers())
                .containsExactly("example.com/f", "orphan");
    }

    @Test
    void keepsExistingFinalizersWithoutAPolicy() {
        assertThat(markedMetadata(plan(objectWithFinalizers("orphan"), DEFAULT_RULES, null, null))
                        .finalizers())
                .containsExactly("orphan");
        assertThat(markedMetadata(plan(objectWithFinalizers("foregroundDeletion"), DEFAULT_RULES, null, null))
                        .finalizers())
                .containsExactly("foregroundDeletion");
    }

    @Test
    void legacyKindsOrphanByDefault() {
        DeletionRules old = new DeletionRules() {
            @Override
            public boolean orphansByDefault() {
                return true;
            }
        };

        assertThat(markedMetadata(plan(objectWithFinalizers(), old, null, null)).finalizers())
                .containsExactly("orphan");
        assertThat(plan(objectWithFinalizers(), old, null, Propagation.BACKGROUND))
                .isInstanceOf(DeletionPlan.Remove.class);
    }

    @Test
    void honorsTheGracePeriod() {
        DeletionPlan plan = plan(objectWithFinalizers(), GRACEFUL_RULES, null, null);

        assertThat(plan).isInstanceOf(DeletionPlan.Mark.class);
        assertThat(markedMetadata(plan).deletionTimestamp()).isEqualTo("2026-01-02T03:04:35Z");
        assertThat(markedMetadata(plan).deletionGracePeriodSeconds()).isEqualTo(30);
    }

    @Test
    void marksAndRemovesWithZeroGracePeriod() {
        DeletionPlan plan = plan(objectWithFinalizers(), GRACEFUL_RULES, 0L, null);

        assertThat(plan).isInstanceOf(DeletionPlan.MarkAndRemove.class);
        assertThat(markedMetadata(plan).deletionTimestamp()).isEqualTo("2026-01-02T03:04:05Z");
    }

    @Test
    void waitsForFinalizerDespiteZeroGracePeriod() {
        assertThat(plan(objectWithFinalizers("example.com/f"), GRACEFUL_RULES, 0L, null))
                .isInstanceOf(DeletionPlan.Mark.class);
    }

    @Test
    void allowsOnlyShorteningGracePeriod() {
        ObjectNode terminating = markedObject(plan(objectWithFinalizers(), GRACEFUL_RULES, null, null));

        assertThat(plan(terminating, GRACEFUL_RULES, 60L, null)).isInstanceOf(DeletionPlan.NoOp.class);
        assertThat(plan(terminating, GRACEFUL_RULES, null, null)).isInstanceOf(DeletionPlan.NoOp.class);
        Meta sooner = markedMetadata(plan(terminating, GRACEFUL_RULES, 10L, null));
        assertThat(sooner.deletionTimestamp()).isEqualTo("2026-01-02T03:04:15Z");
        assertThat(sooner.deletionGracePeriodSeconds()).isEqualTo(10);
    }

    private static DeletionPlan plan(
            ObjectNode object, DeletionRules rules, @Nullable Long grace, @Nullable Propagation propagation) {
        return DeletionPlan.of(object, rules, new DeleteRequest(grace, propagation, Precondition.NONE), NOW);
    }

    private static ObjectNode objectWithFinalizers(String... finalizers) {
        ObjectNode object = TestRegistry.parse("{'metadata':{'name':'m','generation':1}}");
        Meta.of(object).finalizers(List.of(finalizers));
        return object;
    }

    private static ObjectNode markedObject(DeletionPlan plan) {
        return switch (plan) {
            case DeletionPlan.Mark mark -> mark.marked();
            case DeletionPlan.MarkAndRemove both -> both.marked();
            case DeletionPlan.Remove remove -> throw new AssertionError("removed");
            case DeletionPlan.NoOp leave -> throw new AssertionError("left");
        };
    }

    private static Meta markedMetadata(DeletionPlan plan) {
        return Meta.of(markedObject(plan));
    }
}
