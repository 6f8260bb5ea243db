package io.davit.test;

import java.time.Duration;

/**
 * The context of one test class.
 *
 * @param testClass the class
 * @param runsPods whether pods run in the cluster
 * @param collectsGarbage whether objects are garbage collected with their owners and namespaces
 * @param timeout the timeout for waits
 */
record TestRun(
        Class<?> testClass,
        GenericResourceClient objectAccess,
        TestCrds crds,
        boolean runsPods,
        boolean collectsGarbage,
        Duration timeout,
        RunningOperators operators,
        AppliedObjects appliedObjects,
        Invariants invariants) {}
