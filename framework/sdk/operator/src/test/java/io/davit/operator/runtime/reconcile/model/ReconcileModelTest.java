package io.davit.operator.runtime.reconcile.model;

import org.junit.jupiter.api.Test;

/** Checks the guide's promises against the decisions of the reconcile core. {@code -Ddavit.sequences} applies to each test. */
class ReconcileModelTest {
    private static final int SEQUENCES = Integer.getInteger("davit.sequences", 5_000);

    @Test
    void onlyUnwantedDependentsAreDeleted() {
        new ModelChecker<>(DependentsModel::new, DependentsModel.Event.RECONCILE).check(SEQUENCES);
    }

    @Test
    void externalResourcesAreNeitherDuplicatedNorLeaked() {
        new ModelChecker<>(() -> new ExternalModel(ExternalModel.TRUSTING), ExternalModel.Event.RECONCILE)
                .check(SEQUENCES);
    }

    @Test
    void verifyingMethodsRecoverFromRestoresByThemselves() {
        new ModelChecker<>(() -> new ExternalModel(ExternalModel.VERIFYING), ExternalModel.Event.RECONCILE)
                .check(SEQUENCES);
    }

    @Test
    void tasksFinishWithinTheirAttempts() {
        new ModelChecker<>(() -> new TaskModel("export"), TaskModel.Event.RECONCILE).check(SEQUENCES);
    }

    @Test
    void requestedTasksRunOncePerValue() {
        new ModelChecker<>(() -> new TaskModel("rotate"), TaskModel.Event.RECONCILE).check(SEQUENCES);
    }

    @Test
    void tasksWithOneAttemptAreNeverRepeated() {
        new ModelChecker<>(() -> new TaskModel("invoice"), TaskModel.Event.RECONCILE).check(SEQUENCES);
    }
}
