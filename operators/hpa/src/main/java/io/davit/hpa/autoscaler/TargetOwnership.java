package io.davit.hpa.autoscaler;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.autoscaling.v2.CrossVersionObjectReference;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides whether an Autoscaler may scale its target: any HPA takes precedence, and so does an older Autoscaler. */
public final class TargetOwnership {

    private static final Comparator<Autoscaler> OLDEST_FIRST = Comparator.comparing(
                    (Autoscaler each) -> each.getMetadata().getCreationTimestamp())
            .thenComparing(each -> each.getMetadata().getName());

    private TargetOwnership() {}

    /** Returns a key for the target that is independent of its API version. */
    public static String targetKey(HorizontalPodAutoscaler hpa) {
        CrossVersionObjectReference target = hpa.getSpec().getScaleTargetRef();
        return targetKey(hpa, Objects.toString(target.getApiVersion(), ""), target.getKind(), target.getName());
    }

    public static String targetKey(Autoscaler autoscaler) {
        Autoscaler.ScaleTargetRef target = autoscaler.getSpec().scaleTargetRef();
        return targetKey(autoscaler, target.apiVersion(), target.kind(), target.name());
    }

    private static String targetKey(HasMetadata owner, String apiVersion, String kind, String name) {
        String group = apiVersion.substring(0, Math.max(0, apiVersion.indexOf('/')));
        return String.join("/", owner.getMetadata().getNamespace(), group, kind, name);
    }

    /** Returns the kind and name of the candidate that manages the target instead of this Autoscaler. */
    public static Optional<String> findConflictingOwner(
            Autoscaler autoscaler, List<HorizontalPodAutoscaler> hpas, List<Autoscaler> autoscalers) {
        String target = targetKey(autoscaler);
        boolean yields = autoscaler.getSpec().recommendOnly();
        return Stream.<HasMetadata>concat(
                        hpas.stream().filter(hpa -> targetKey(hpa).equals(target)),
                        autoscalers.stream()
                                .filter(other -> ClusterClient.readError(other).isEmpty()
                                        && targetKey(other).equals(target)
                                        && !other.getSpec().recommendOnly())
                                .filter(other -> yields || OLDEST_FIRST.compare(other, autoscaler) < 0)
                                .sorted(OLDEST_FIRST))
                .findFirst()
                .map(conflicting -> HasMetadata.getKind(conflicting.getClass()) + " "
                        + conflicting.getMetadata().getName());
    }

    /**
     * Returns the API path of the target's scale subresource. It is derived without discovery, in the same way as the
     * chart's admission policy derives the resource for which the author needs permission.
     */
    public static String scalePath(Autoscaler autoscaler) {
        Autoscaler.ScaleTargetRef target = autoscaler.getSpec().scaleTargetRef();
        return "%s/%s/namespaces/%s/%s/%s/scale"
                .formatted(
                        target.apiVersion().contains("/") ? "/apis" : "/api",
                        target.apiVersion(),
                        autoscaler.getMetadata().getNamespace(),
                        Objects.requireNonNullElse(
                                target.resource(), target.kind().toLowerCase(Locale.ROOT) + "s"),
                        URLEncoder.encode(target.name(), StandardCharsets.UTF_8));
    }
}
