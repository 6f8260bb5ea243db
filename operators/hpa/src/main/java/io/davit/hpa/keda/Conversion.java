package io.davit.hpa.keda;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of converting a ScaledObject.
 *
 * @param autoscaler the manifest; null if there are errors, because a partial one could remove needed capacity
 * @param errors what cannot be converted, each with the path of its field
 * @param warnings the differences in behavior
 * @param commands the shell commands that prepare the Secrets
 * @param endpoints the entries that the operator's allowlist needs
 */
public record Conversion(
        @Nullable Map<?, ?> autoscaler,
        List<String> errors,
        List<String> warnings,
        List<String> commands,
        List<String> endpoints) {

    /**
     * Converts a ScaledObject to an Autoscaler that only recommends.
     *
     * @param kedaNamespace the namespace of the Secrets that ClusterTriggerAuthentications reference
     */
    public static Conversion of(Map<?, ?> scaledObject, KedaObjects objects, String kedaNamespace) {
        if ("ScaledJob".equals(scaledObject.get("kind"))) {
            return new Conversion(null, List.of("an Autoscaler does not create Jobs"), List.of(), List.of(), List.of());
        }
        ConversionContext context = new ConversionContext(scaledObject, objects, kedaNamespace);
        return context.toResult(new ScaledObjectConverter(context).convert());
    }
}
