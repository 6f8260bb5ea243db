package io.davit.network.ingress;

import static java.util.stream.Collectors.joining;

import io.davit.network.state.NetworkState;
import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.networking.v1.HTTPIngressPath;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBackend;
import io.fabric8.kubernetes.api.model.networking.v1.IngressClass;
import io.fabric8.kubernetes.api.model.networking.v1.IngressRule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Matches requests against a cluster's Ingresses. The most specific host wins, then an exact path, then the longest
 * path.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/services-networking/ingress/">Ingress</a>
 */
public final class IngressMatcher {

    /** The {@code spec.controller} of the IngressClasses that Davit's Ingress controller implements. */
    public static final String BUILT_IN_CONTROLLER = "davit.io/ingress-controller";

    private static final String CLASS_ANNOTATION = "kubernetes.io/ingress.class";
    private static final String DEFAULT_CLASS_ANNOTATION = "ingressclass.kubernetes.io/is-default-class";

    private final NetworkState networkState;
    private final boolean builtInControllerOnly;
    private final Map<String, String> controllersByClass = new HashMap<>();
    private final boolean builtInIsDefault;

    /** Creates a matcher for the Ingresses of all controllers. */
    public IngressMatcher(NetworkState networkState) {
        this(networkState, false);
    }

    private IngressMatcher(NetworkState networkState, boolean builtInControllerOnly) {
        this.networkState = networkState;
        this.builtInControllerOnly = builtInControllerOnly;
        boolean otherIsDefault = false;
        for (IngressClass each : networkState.ingressClasses()) {
            String controller = each.getSpec() == null ? "" : each.getSpec().getController();
            controllersByClass.put(each.getMetadata().getName(), controller);
            otherIsDefault |= !BUILT_IN_CONTROLLER.equals(controller)
                    && "true".equals(each.getMetadata().getAnnotations().get(DEFAULT_CLASS_ANNOTATION));
        }
        this.builtInIsDefault =
                !otherIsDefault && (builtInControllerOnly || controllersByClass.containsValue(BUILT_IN_CONTROLLER));
    }

    /** Returns a matcher for the Ingresses of Davit's controller. */
    public static IngressMatcher builtIn(NetworkState network) {
        return new IngressMatcher(network, true);
    }

    /** A host and path, with the Ingress that defines them. */
    private record HostPathRule(Ingress ingress, String host, PathRule path, IngressBackend backend) {

        String displayName() {
            return "rule " + (host.isEmpty() ? "*" : host) + path.path() + " (" + path.pathType() + ")";
        }
    }

    /**
     * Routes a request. An Ingress that is blocked or requires HTTPS keeps its paths in every spelling, because a shorter
     * path of another Ingress often leads to the same backend.
     */
    public IngressRoute route(Request request) {
        Request normalized = request.normalized();
        IngressRoute route = match(normalized);
        boolean isRestricted = route instanceof IngressRoute.Blocked || route instanceof IngressRoute.HttpsRedirect;
        return isRestricted || normalized.equals(request) ? route : match(request);
    }

    /** Returns why Davit's controller does not serve one of its own Ingresses. */
    public Optional<IngressRoute> findBlockedRoute(Ingress ingress) {
        List<String> annotations =
                isBuiltIn(ingress) ? IngressAnnotations.accessControlAnnotations(ingress) : List.of();
        return annotations.isEmpty()
                ? Optional.empty()
                : Optional.of(new IngressRoute.Blocked(Key.of(ingress), annotations));
    }

    private IngressRoute match(Request request) {
        List<Ingress> served = servedIngresses();
        List<HostPathRule> hostPaths = collectHostPathRules(served);
        for (String host : matchingHosts(request.host())) {
            List<HostPathRule> ofHost =
                    hostPaths.stream().filter(each -> each.host().equals(host)).toList();
            Optional<IngressRoute> blocked = ofHost.stream()
                    .map(HostPathRule::ingress)
                    .filter(IngressAnnotations::hasHostWideAccessControl)
                    .flatMap(each -> findBlockedRoute(each).stream())
                    .findFirst();
            if (blocked.isPresent()) {
                return blocked.get();
            }
            boolean useRegex = ofHost.stream().anyMatch(each -> PathRewrite.usesRegex(each.ingress()));
            Optional<HostPathRule> found = ofHost.stream()
                    .filter(each -> each.path().matches(request.path(), useRegex))
                    .min(Comparator.comparing(HostPathRule::path, PathRule.byPrecedence(useRegex)));
            if (found.isPresent()) {
                HostPathRule hostPath = found.get();
                return routeTo(
                        request,
                        hostPath.ingress(),
                        hostPath.displayName(),
                        hostPath.backend(),
                        PathRewrite.rewrite(hostPath.ingress(), hostPath.path(), request.path()));
            }
            if (!ofHost.isEmpty()) {
                // A rule owns its host, even for paths that it does not list.
                break;
            }
        }
        return served.stream()
                .filter(each -> each.getSpec().getDefaultBackend() != null)
                .findFirst()
                .map(each -> routeTo(
                        request, each, "its default backend", each.getSpec().getDefaultBackend(), request.path()))
                .orElseGet(() -> new IngressRoute.NoMatch(noMatchMessage(request, hostPaths)));
    }

    private IngressRoute routeTo(Request request, Ingress ingress, String rule, IngressBackend backend, String path) {
        boolean redirects = !request.secure() && isBuiltIn(ingress) && IngressAnnotations.requiresHttps(ingress);
        return findBlockedRoute(ingress)
                .orElseGet(() -> redirects
                        ? new IngressRoute.HttpsRedirect(Key.of(ingress))
                        : toBackend(ingress, rule, backend, path));
    }

    private static IngressRoute toBackend(Ingress ingress, String rule, IngressBackend backend, String path) {
        return backend.getService() != null
                ? new IngressRoute.ToService(Key.of(ingress), rule, backend.getService(), path)
                : new IngressRoute.ResourceBackend(
                        Key.of(ingress),
                        rule,
                        backend.getResource() == null
                                ? "nothing"
                                : backend.getResource().getKind() + " "
                                        + backend.getResource().getName());
    }

    /** Returns the rule hosts that match a host, most specific first. */
    private static List<String> matchingHosts(String host) {
        int dot = host.indexOf('.');
        return dot < 0 ? List.of(host, "") : List.of(host, "*" + host.substring(dot), "");
    }

    private static List<HostPathRule> collectHostPathRules(List<Ingress> served) {
        List<HostPathRule> hostPaths = new ArrayList<>();
        for (Ingress ingress : served) {
            for (IngressRule rule : ingress.getSpec().getRules()) {
                if (rule.getHttp() != null) {
                    String host = Objects.requireNonNullElse(rule.getHost(), "");
                    for (HTTPIngressPath path : rule.getHttp().getPaths()) {
                        hostPaths.add(new HostPathRule(ingress, host, PathRule.of(path), path.getBackend()));
                    }
                }
            }
        }
        return hostPaths;
    }

    /** Returns the matcher's Ingresses, oldest first, because the oldest wins a conflict. */
    private List<Ingress> servedIngresses() {
        return networkState.ingresses().stream()
                .filter(this::serves)
                .sorted(Comparator.comparing(
                        each -> Objects.toString(each.getMetadata().getCreationTimestamp(), "")))
                .toList();
    }

    /** Returns whether the Ingress belongs to one of the matcher's controllers. */
    public boolean serves(Ingress ingress) {
        return builtInControllerOnly ? isBuiltIn(ingress) : !hasUnknownClass(ingress);
    }

    /** Returns whether the Ingress specifies a class that does not exist. */
    public boolean hasUnknownClass(Ingress ingress) {
        String name = classOf(ingress);
        return name != null && !controllersByClass.containsKey(name);
    }

    private boolean isBuiltIn(Ingress ingress) {
        String name = classOf(ingress);
        return name == null ? builtInIsDefault : BUILT_IN_CONTROLLER.equals(controllersByClass.get(name));
    }

    /** Returns the Ingress's class, or null if it has none. */
    public static @Nullable String classOf(Ingress ingress) {
        String name = ingress.getSpec().getIngressClassName();
        return name != null || ingress.getMetadata().getAnnotations() == null
                ? name
                : ingress.getMetadata().getAnnotations().get(CLASS_ANNOTATION);
    }

    private String noMatchMessage(Request request, List<HostPathRule> hostPaths) {
        String unserved = networkState.ingresses().stream()
                .filter(this::hasUnknownClass)
                .filter(each -> each.getSpec().getRules().stream()
                        .anyMatch(rule ->
                                matchingHosts(request.host()).contains(Objects.requireNonNullElse(rule.getHost(), ""))))
                .map(each -> "Ingress %s specifies the class %s, which does not exist"
                        .formatted(Key.of(each), classOf(each)))
                .collect(joining(", "));
        if (!unserved.isEmpty()) {
            return unserved;
        }
        List<String> hosts = matchingHosts(request.host());
        return hostPaths.stream().anyMatch(each -> hosts.contains(each.host()))
                ? "no Ingress has a path for %s on %s".formatted(request.path(), request.host())
                : "no Ingress has a rule for the host " + request.host();
    }
}
