package io.davit.test;

import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/** Starts a test's application and reports a failure in one line, instead of Spring's long context description. */
final class ApplicationStart {

    private static final Namespace FAILURES_NAMESPACE = Namespace.create(ApplicationStart.class);

    private ApplicationStart() {}

    /**
     * @throws IllegalStateException with the cause, for every test of the class
     */
    static void ensureStarted(ExtensionContext context) {
        Class<?> testClass = OperatorTestLifecycle.findNamespaceOwner(context.getRequiredTestClass());
        ExtensionContext.Store failures = context.getRoot().getStore(FAILURES_NAMESPACE);
        IllegalStateException previousFailure = failures.get(testClass, IllegalStateException.class);
        if (previousFailure != null) {
            throw previousFailure;
        }
        try {
            SpringExtension.getApplicationContext(context);
        } catch (RuntimeException e) {
            IllegalStateException failure = toStartFailure(testClass, e);
            failures.put(testClass, failure);
            throw failure;
        }
    }

    static IllegalStateException toStartFailure(Class<?> test, RuntimeException thrown) {
        Throwable cause = unwrapSpringExceptions(thrown);
        String message = summarize(cause);
        String root = summarize(rootCause(cause));
        return new IllegalStateException(
                "the application of %s did not start: %s%s%s"
                        .formatted(
                                test.getSimpleName(),
                                message,
                                message.contains(root) ? "" : ": " + root,
                                TestWebhooks.registrationFailureHint(message)),
                isSpringException(cause) ? null : cause);
    }

    /** Returns the first cause that is not one of Spring's wrapper exceptions. */
    private static Throwable unwrapSpringExceptions(Throwable thrown) {
        Throwable inner = thrown.getCause();
        while (inner != null && isSpringException(inner)) {
            inner = inner.getCause();
        }
        return inner == null ? rootCause(thrown) : inner;
    }

    private static Throwable rootCause(Throwable thrown) {
        @Nullable Throwable inner = thrown.getCause();
        return inner == null ? thrown : rootCause(inner);
    }

    private static boolean isSpringException(Throwable thrown) {
        return thrown.getClass().getName().startsWith("org.springframework.");
    }

    private static String summarize(Throwable thrown) {
        return (thrown.getMessage() == null ? thrown.toString() : thrown.getMessage())
                .lines()
                .map(String::strip)
                .filter(each -> !each.isEmpty())
                .collect(Collectors.joining(" "));
    }
}
