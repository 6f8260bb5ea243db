package io.davit.scheduler.plugin.devices;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.davit.cel.Budget;
import io.davit.cel.Compilation;
import io.davit.cel.Compiler;
import io.davit.cel.DeviceFacts;
import io.davit.cel.Outcome;
import io.davit.cel.Value;
import io.davit.scheduler.plugin.SchedulingException;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceSelector;
import java.util.List;
import java.util.Map;

/** Evaluates the CEL expressions of device selectors. */
final class DeviceSelectorEvaluator {

    private static final int CACHE_SIZE = 200;

    private static final Cache<String, Compilation> COMPILATION_CACHE = Caffeine.newBuilder()
            .maximumSize(CACHE_SIZE)
            .executor(Runnable::run)
            .build();

    private DeviceSelectorEvaluator() {}

    /**
     * Returns whether the device matches all selectors.
     *
     * @param owner the selectors' source, for messages, such as {@code class gpu}
     * @throws SchedulingException if a selector cannot be evaluated
     */
    static boolean matchesAll(List<DeviceSelector> selectors, CandidateDevice device, Value deviceValue, String owner) {
        for (int i = 0; i < selectors.size(); i++) {
            String location = "%s: selector #%d".formatted(owner, i);
            if (selectors.get(i).getCel() == null) {
                throw filterError(location + ": CEL expression empty (unsupported selector type?)");
            }
            if (!matches(selectors.get(i).getCel().getExpression(), device, deviceValue, location)) {
                return false;
            }
        }
        return true;
    }

    private static boolean matches(String expression, CandidateDevice device, Value deviceValue, String location) {
        return switch (COMPILATION_CACHE.get(expression, DeviceSelectorEvaluator::compile)) {
            case Compilation.Compiled compiled -> {
                Outcome outcome =
                        compiled.program().evaluate(Map.of(DeviceFacts.DEVICE, deviceValue), Budget.perObject());
                yield switch (outcome) {
                    case Outcome.Result(Value value) -> value.isTrue();
                    case Outcome.Failed(String message) ->
                        throw filterError(
                                "%s on device %s: CEL runtime error: %s".formatted(location, device.id(), message));
                    case Outcome.OverBudget ignored ->
                        throw filterError("%s on device %s: CEL runtime error: %s"
                                .formatted(location, device.id(), Outcome.OverBudget.STOPPED));
                };
            }
            case Compilation.Rejected rejected ->
                throw filterError("%s: CEL compile error: %s".formatted(location, rejected.message()));
            case Compilation.Mistyped mistyped ->
                throw filterError("%s: CEL compile error: must evaluate to bool or the unknown type, not %s"
                        .formatted(location, mistyped.found()));
        };
    }

    private static Compilation compile(String expression) {
        return Compiler.compile(expression, DeviceFacts.DECLARATIONS, DeviceFacts.RESULTS);
    }

    static SchedulingException filterError(String message) {
        return new SchedulingException("running \"DynamicResources\" filter plugin: " + message);
    }
}
