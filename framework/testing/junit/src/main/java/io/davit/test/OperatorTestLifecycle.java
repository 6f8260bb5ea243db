package io.davit.test;

import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.TestContextAnnotationUtils.AnnotationDescriptor;
import org.springframework.test.context.TestExecutionListener;

/** Looks after each test whether its operators lacked a right, and stops them after the test class that they ran for. */
final class OperatorTestLifecycle implements TestExecutionListener {

    /** The class whose namespace a test uses: its own, or the one around it that says {@code @OperatorTest}. */
    static Class<?> home(Class<?> test) {
        AnnotationDescriptor<OperatorTest> found =
                TestContextAnnotationUtils.findAnnotationDescriptor(test, OperatorTest.class);
        Class<?> home = test;
        while (found != null
                && !found.getRootDeclaringClass().isAssignableFrom(home)
                && home.getEnclosingClass() != null) {
            home = home.getEnclosingClass();
        }
        return home;
    }

    /** A refused request is a failure, also where the operator has made the best of it. */
    @Override
    public void afterTestMethod(TestContext context) {
        if (TestContextAnnotationUtils.hasAnnotation(context.getTestClass(), OperatorTest.class)
                && context.hasApplicationContext()) {
            Refusals.refuse(
                    context.getApplicationContext().getBean(TestRun.class).operators());
        }
    }

    /** Most tests leave their resources to the clean-up, and operators need rights for that, too. */
    @Override
    public void afterTestClass(TestContext context) {
        Class<?> test = context.getTestClass();
        if (TestContextAnnotationUtils.hasAnnotation(test, OperatorTest.class)
                && home(test) == test
                && context.hasApplicationContext()) {
            TestNamespace namespace = context.getApplicationContext().getBean(TestNamespace.class);
            context.markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
            namespace.refuse(); // thrown while the context closes, it would only be logged
        }
    }
}
