package io.davit.network.ingress;

import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the annotations for other Ingress controllers that Davit's controller does not implement. */
public final class IngressAnnotations {

    private static final String NGINX_PREFIX = "nginx.ingress.kubernetes.io/";

    private static final Pattern CONTROLLER_ANNOTATION_PATTERN = Pattern.compile(
            "(.*\\.)?(ingress\\.kubernetes\\.io|(nginx|haproxy)\\.(org|com)|haproxy-ingress\\.github\\.io|konghq\\.com)/.*");

    /** Snippets, middlewares and plugins count, because they can contain any restriction. */
    private static final Pattern ACCESS_CONTROL_PATTERN = Pattern.compile(
            "auth|jwt|(allow|deny|white|black)-?list|inbound-cidrs|modsecurity|owasp|waf|snippet|middlewares|plugins|ssl-passthrough|tls\\.options");

    private static final Pattern HOST_WIDE_ANNOTATION_PATTERN =
            Pattern.compile("auth-tls|server-snippet|ssl-passthrough|tls\\.options");
    private static final Set<String> DISABLED_VALUES = Set.of("", "false", "off", "none");

    private IngressAnnotations() {}

    /** Returns the annotations that may restrict access. Ignoring them would expose the backend. */
    public static List<String> accessControlAnnotations(Ingress ingress) {
        return enabledAnnotations(ingress)
                .filter(CONTROLLER_ANNOTATION_PATTERN.asMatchPredicate())
                .filter(ACCESS_CONTROL_PATTERN.asPredicate())
                .toList();
    }

    /** Returns the annotations of ingress-nginx that have no effect. */
    public static List<String> ignoredAnnotations(Ingress ingress) {
        return enabledAnnotations(ingress)
                .filter(name -> name.startsWith(NGINX_PREFIX) && !PathRewrite.SUPPORTED_ANNOTATIONS.contains(name))
                .toList();
    }

    /** Returns whether a restriction also applies to the paths that other Ingresses define for the same hosts. */
    static boolean hasHostWideAccessControl(Ingress ingress) {
        return accessControlAnnotations(ingress).stream().anyMatch(HOST_WIDE_ANNOTATION_PATTERN.asPredicate());
    }

    private static Stream<String> enabledAnnotations(Ingress ingress) {
        return Objects.requireNonNullElse(ingress.getMetadata().getAnnotations(), Map.<String, String>of())
                .entrySet()
                .stream()
                .filter(annotation -> !DISABLED_VALUES.contains(annotation.getValue()))
                .map(Map.Entry::getKey)
                .sorted();
    }
}
