package io.davit.operator.runtime.reconcile.step;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.Outcome;
import io.davit.operator.plan.Input;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Digest;
import io.davit.operator.runtime.api.ObservedMeta;
import io.davit.operator.runtime.state.ResultCodec;
import io.davit.operator.runtime.state.StateAnnotation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Detects changed arguments by their content, without relying on {@code equals}. */
public final class ArgumentDigest {
    private ArgumentDigest() {}

    /** Returns a hash of the resource's spec, labels and annotations, and of the results of other methods. */
    public static long compute(ApiClient api, Arguments resolved) {
        Step step = resolved.step();
        Object[] arguments = resolved.toArray();
        ArrayNode parts = JsonNodeFactory.instance.arrayNode();
        HasMetadata resource = (HasMetadata) arguments[0];
        if (resource instanceof CustomResource<?, ?> custom) {
            parts.add(resource.getMetadata().getGeneration()).add(api.valueTree(custom.getSpec()));
        } else {
            ObjectNode content = api.tree(resource).without("metadata");
            // Storing the state increments the generation of a Deployment.
            content.withObjectProperty("status").remove("observedGeneration");
            parts.add(content);
        }
        parts.add(api.valueTree(resource.getMetadata().getLabels()))
                .add(api.valueTree(StateAnnotation.annotationsWithoutState(resource.getMetadata())));
        for (int i = 1; i < arguments.length; i++) {
            Input input = step.inputs().get(i);
            if (input instanceof Input.Result
                    || input instanceof Input.OutcomeInput
                    || input instanceof Input.TaskStateInput) {
                addArgument(arguments[i], parts);
            }
        }
        return Digest.compute(parts);
    }

    /** Returns a hash of one method's result. */
    public static long compute(Object result) {
        ArrayNode parts = JsonNodeFactory.instance.arrayNode();
        addArgument(result, parts);
        return Digest.compute(parts);
    }

    private static void addArgument(@Nullable Object argument, ArrayNode parts) {
        switch (argument) {
            case null -> parts.addNull();
            case Optional<?> optional -> addArgument(optional.orElse(null), parts);
            case Outcome.Success<?> success -> addArgument(success.value(), parts);
            case List<?> list -> {
                ArrayNode items = parts.addArray();
                list.forEach(each -> addArgument(each, items));
            }
            case HasMetadata object
            when object.getMetadata() instanceof ObservedMeta meta ->
                parts.add(meta.getUid()).add(meta.getResourceVersion());
            default -> parts.add(ResultCodec.digest(argument));
        }
    }
}
