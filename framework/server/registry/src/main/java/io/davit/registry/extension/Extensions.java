package io.davit.registry.extension;

import io.davit.rbac.Authorizer;
import io.davit.registry.admission.image.ImagePolicy;
import io.davit.registry.rbac.nodes.NodeAuthorizer;
import java.security.SecureRandom;
import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * An application's extensions to the registry.
 *
 * @param authorizer receives the Node and RBAC authorizer, and returns the authorizer to use
 * @param steps the admission steps, in order
 * @param images the backend of the {@code ImagePolicyWebhook} plugin, if that is enabled
 * @param settings the configuration of the other plugins
 * @param random the source of UIDs, generated names, cluster IPs and node ports
 */
public record Extensions(
        Function<NodeAuthorizer, Authorizer> authorizer,
        List<AdmissionStep> steps,
        ImagePolicy images,
        PluginSettings settings,
        RandomGenerator random) {

    public static final Extensions NONE =
            new Extensions(delegate -> delegate, List.of(), ImagePolicy.MISSING, PluginSettings.NONE);

    public Extensions {
        steps = List.copyOf(steps);
    }

    public Extensions(
            Function<NodeAuthorizer, Authorizer> authorizer,
            List<AdmissionStep> steps,
            ImagePolicy images,
            PluginSettings settings) {
        this(authorizer, steps, images, settings, new SecureRandom());
    }
}
