package io.davit.test;

import java.util.Optional;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.TestContextAnnotationUtils.AnnotationDescriptor;
import org.springframework.test.context.TestExecutionListener;

/** Checks invariants and denied requests after each test, and stops the operators after the test class. */
final class OperatorTestLifecycle implements TestExecutionListener {

    /** Returns the class whose namespace a test uses: its own, or the enclosing {@code @OperatorTest} class. */
    static Class<?> findNamespaceOwner(Class<?> test) {
        AnnotationDescriptor<OperatorTest> found =
                TestContextAnnotationUtils.findAnnotationDescriptor(test, OperatorTest.class);
        Class<?> owner = test;
        while (found != null
                && !found.getRootDeclaringClass().isAssignableFrom(owner)
                && owner.getEnclosingClass() != null) {
            owner = owner.getEnclosingClass();
        }
        return owner;
    }

    @Override
    public void beforeTestMethod(TestContext context) {
        if (findRun(context).filter(run -> !run.invariants().isEmpty()).isPresent()) {
            throw new IllegalStateException(
                    "an invariant lasts for one test: add it in the test or in a @BeforeEach method");
        }
    }

    /** Runs before the {@code @AfterEach} methods, which may delete what an invariant requires, and need the cluster's controllers. */
    @Override
    public void afterTestExecution(TestContext context) {
        findRun(context).ifPresent(run -> {
            try {
                if (context.getTestException() == null) {
                    run.invariants().check();
                }
            } finally {
                run.invariants().clear();
                run.operators().targets().endOutages();
                run.operators().loadedObjects().ifPresent(LoadedObjects::unload);
            }
        });
    }

    /** A denied request fails the test, even if the operator recovered from it. */
    @Override
    public void afterTestMethod(TestContext context) {
        findRun(context).ifPresent(run -> {
            run.invariants().clear();
            run.operators().targets().endOutages();
            run.operators().loadedObjects().ifPresent(LoadedObjects::unload);
            DeniedRequests.assertNone(run.operators());
        });
    }

    private static Optional<TestRun> findRun(TestContext context) {
        return TestContextAnnotationUtils.hasAnnotation(context.getTestClass(), OperatorTest.class)
                        && context.hasApplicationContext()
                ? Optional.of(context.getApplicationContext().getBean(TestRun.class))
                : Optional.empty();
    }

    /** Most tests leave their resources to the cleanup, for which operators also need permissions. */
    @Override
    public void afterTestClass(TestContext context) {
        Class<?> test = context.getTestClass();
        if (TestContextAnnotationUtils.hasAnnotation(test, OperatorTest.class)
                && findNamespaceOwner(test) == test
                && context.hasApplicationContext()) {
            TestNamespace namespace = context.getApplicationContext().getBean(TestNamespace.class);
            context.markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
            namespace.assertNoDenials(); // An exception thrown while the context closes would only be logged.
        }
    }
}
