package io.davit.test;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/** Runs an {@link ExploreFaults} test once per fault, as a JUnit test template. */
final class FaultExtension implements TestTemplateInvocationContextProvider {

    private static final Namespace RUNS_NAMESPACE = Namespace.create(FaultExtension.class);

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        if (!TestContextAnnotationUtils.hasAnnotation(context.getRequiredTestClass(), OperatorTest.class)) {
            throw new IllegalStateException("@ExploreFaults requires an @OperatorTest class: "
                    + context.getRequiredTestClass().getSimpleName());
        }
        return true;
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        ExploreFaults annotation = context.getRequiredTestMethod().getAnnotation(ExploreFaults.class);
        FaultExploration exploration =
                new FaultExploration(context.getRequiredTestMethod().getName(), annotation);
        ApplicationStart.ensureStarted(context);
        ApplicationUnderFaults application = ApplicationUnderFaults.of(
                OperatorTestLifecycle.findNamespaceOwner(context.getRequiredTestClass()),
                (ConfigurableApplicationContext) SpringExtension.getApplicationContext(context),
                List.of(annotation.atCallsOf()));
        return StreamSupport.stream(new RunSpliterator(exploration, application), false)
                .onClose(application::close);
    }

    /** Determines each run lazily, after the previous one has finished. */
    private static final class RunSpliterator extends Spliterators.AbstractSpliterator<TestTemplateInvocationContext> {

        private final FaultExploration exploration;
        private final ApplicationUnderFaults application;

        RunSpliterator(FaultExploration exploration, ApplicationUnderFaults application) {
            super(Long.MAX_VALUE, Spliterator.ORDERED | Spliterator.NONNULL);
            this.exploration = exploration;
            this.application = application;
        }

        @Override
        public boolean tryAdvance(Consumer<? super TestTemplateInvocationContext> action) {
            if (!exploration.hasNext()) {
                return false;
            }
            action.accept(exploration
                    .endIfOutOfTime()
                    .map(omitted -> new Invocation(
                            omitted, (ExecutionCondition) context -> ConditionEvaluationResult.disabled(omitted)))
                    .orElseGet(() -> new Invocation(
                            exploration.beginNextRun(), new FaultRunExtension(exploration, application))));
            return true;
        }
    }

    private record Invocation(String name, Extension run) implements TestTemplateInvocationContext {

        @Override
        public String getDisplayName(int index) {
            return name;
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(run);
        }
    }

    private record FaultRunExtension(FaultExploration exploration, ApplicationUnderFaults application)
            implements BeforeEachCallback, InvocationInterceptor {

        /** JUnit's extension store closes the run when the test ends. */
        @Override
        public void beforeEach(ExtensionContext context) {
            try {
                context.getStore(RUNS_NAMESPACE)
                        .put(FaultRun.class, FaultRun.start(application, exploration.createFaultPlan()));
            } catch (AssertionError | RuntimeException e) {
                exploration.onStartFailure(e);
                throw e;
            }
        }

        @Override
        public void interceptBeforeEachMethod(
                Invocation<@Nullable Void> before, ReflectiveInvocationContext<Method> method, ExtensionContext context)
                throws Throwable {
            proceed(before, context);
        }

        @Override
        public void interceptTestTemplateMethod(
                Invocation<@Nullable Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext context)
                throws Throwable {
            FaultRun run = currentRun(context);
            try {
                proceed(test, context);
                check(run::afterTestMethod, run);
                exploration.verifyFinalState(run);
                check(run.invariants()::check, run);
                exploration.onRunPassed(run);
            } finally {
                run.invariants().clear();
            }
        }

        private void check(Runnable assertion, FaultRun run) throws Throwable {
            try {
                assertion.run();
            } catch (AssertionError e) {
                throw exploration.wrapFailure(e, run);
            }
        }

        private void proceed(Invocation<@Nullable Void> part, ExtensionContext context) throws Throwable {
            try {
                part.proceed();
            } catch (Throwable e) {
                throw exploration.wrapFailure(e, currentRun(context));
            }
        }

        private static FaultRun currentRun(ExtensionContext context) {
            return Objects.requireNonNull(context.getStore(RUNS_NAMESPACE).get(FaultRun.class, FaultRun.class));
        }
    }
}
