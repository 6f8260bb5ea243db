package io.davit.registry.extension;

import io.davit.rbac.Authorizer;
import io.davit.registry.admission.image.ImagePolicy;
import io.davit.registry.rbac.nodes.NodeAuthorizer;
import java.util.List;
import java.util.function.Function;

/**
 * An application's own parts of a registry.
 *
 * @param authorizer is given the authorizer that decides by the stored roles, and about nodes by their pods, and returns the one to ask
 * @param steps of admission, in their order
 * @param images says which images may run, where the plugin {@code ImagePolicyWebhook} is on
 * @param settings of other plugins
 */
public record Extensions(
        Function<NodeAuthorizer, Authorizer> authorizer,
        List<AdmissionStep> steps,
        ImagePolicy images,
        PluginSettings settings) {

    public static final Extensions NONE =
            new Extensions(usual -> usual, List.of(), ImagePolicy.MISSING, PluginSettings.NONE);

    public Extensions {
        steps = List.copyOf(steps);
    }
}
