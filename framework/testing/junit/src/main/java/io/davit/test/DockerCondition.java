package io.davit.test;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.testcontainers.DockerClientFactory;

/** Skips tests that are configured for k3s if Docker is not available. */
final class DockerCondition implements ExecutionCondition {

    private final Supplier<@Nullable String> k3sImageSupplier;
    private final BooleanSupplier dockerAvailable;

    /** For {@code @ExtendWith}. */
    @SuppressWarnings("unused")
    DockerCondition() {
        this(TestSettings::k3sImage, () -> DockerClientFactory.instance().isDockerAvailable());
    }

    /**
     * @param dockerAvailable called only if an image is configured
     */
    DockerCondition(Supplier<@Nullable String> k3sImageSupplier, BooleanSupplier dockerAvailable) {
        this.k3sImageSupplier = k3sImageSupplier;
        this.dockerAvailable = dockerAvailable;
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return disabledReason()
                .map(ConditionEvaluationResult::disabled)
                .orElseGet(() -> ConditionEvaluationResult.enabled("the cluster can be started"));
    }

    /** Returns the reason why the tests cannot run, if any. */
    Optional<String> disabledReason() {
        return Optional.ofNullable(k3sImageSupplier.get())
                .filter(ignored -> !dockerAvailable.getAsBoolean())
                .map("Docker is not available to run %s"::formatted);
    }
}
