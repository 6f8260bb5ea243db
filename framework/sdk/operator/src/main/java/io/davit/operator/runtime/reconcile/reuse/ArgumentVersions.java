package io.davit.operator.runtime.reconcile.reuse;

import io.davit.operator.plan.Input;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Identifies the arguments of the calls in one reconciliation without serializing them: an object by its
 * {@code resourceVersion}, and a derived value by the arguments of its method. The resource itself is left out.
 */
final class ArgumentVersions {
    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private final OperatorPlan plan;
    private final Map<String, OptionalLong> versionsByMethod = new HashMap<>();

    ArgumentVersions(OperatorPlan plan) {
        this.plan = plan;
    }

    /** Returns empty if an argument has no version, such as the time, an observation or an external result. */
    OptionalLong record(Arguments arguments) {
        OptionalLong combined = OptionalLong.of(FNV_OFFSET);
        for (int i = 0; i < arguments.values().size() && combined.isPresent(); i++) {
            OptionalLong next = versionOf(
                    arguments.step().inputs().get(i), arguments.values().get(i));
            combined = next.isEmpty() ? next : OptionalLong.of(mix(combined.getAsLong(), next.getAsLong()));
        }
        versionsByMethod.put(arguments.step().name(), combined);
        return combined;
    }

    private OptionalLong versionOf(Input input, Object value) {
        return switch (input) {
            case Input.Resource ignored -> OptionalLong.of(0);
            case Input.EventRecorderInput ignored -> OptionalLong.of(0);
            case Input.HomeClusterInput ignored -> OptionalLong.of(0);
            case Input.Previous ignored -> versionOfObjects(value);
            case Input.Live ignored -> versionOfObjects(value);
            case Input.Result result ->
                switch (plan.step(result.stepName()).role()) {
                    case Role.DESIRED, Role.RELATED -> versionOfObjects(value);
                    case Role.DERIVED -> versionsByMethod.getOrDefault(result.stepName(), OptionalLong.empty());
                    default -> OptionalLong.empty();
                };
            default -> OptionalLong.empty();
        };
    }

    private static OptionalLong versionOfObjects(Object value) {
        long hash = FNV_OFFSET;
        for (Object each : Arguments.asList(value)) {
            hash = mix(hash, versionOf((HasMetadata) each));
        }
        return OptionalLong.of(hash);
    }

    static long versionOf(HasMetadata object) {
        String text = object.getMetadata().getUid() + object.getMetadata().getResourceVersion();
        long hash = FNV_OFFSET;
        for (int i = 0; i < text.length(); i++) {
            hash = mix(hash, text.charAt(i));
        }
        return hash;
    }

    private static long mix(long hash, long value) {
        return (hash ^ value) * FNV_PRIME;
    }
}
