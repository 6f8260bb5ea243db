package io.davit.test;

import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.TestContextAnnotationUtils.AnnotationDescriptor;
import org.springframework.test.context.TestExecutionListener;

/** Checks for denied operator requests after each test, and stops the operators after the test class. */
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

    /** A denied request fails the test, even if the operator recovered from it. */
    @Override
    public void afterTestMethod(TestContext context) {
        if (TestContextAnnotationUtils.hasAnnotation(context.getTestClass(), OperatorTest.class)
                && context.hasApplicationContext()) {
            DeniedRequests.assertNone(
                    context.getApplicationContext().getBean(TestRun.class).operators());
        }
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
