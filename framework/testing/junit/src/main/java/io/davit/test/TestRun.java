package io.davit.test;

import java.time.Duration;

/**
 * What surrounds the tests of one class.
 *
 * @param test the class
 * @param runsPods whether nobody has to pretend that pods run
 * @param collectsGarbage whether objects go with their owners and namespaces
 * @param timeout how long to wait for anything
 */
record TestRun(
        Class<?> test,
        ObjectAccess objects,
        TestDefinitions definitions,
        boolean runsPods,
        boolean collectsGarbage,
        Duration timeout,
        RunningOperators operators,
        AppliedObjects applied) {}
