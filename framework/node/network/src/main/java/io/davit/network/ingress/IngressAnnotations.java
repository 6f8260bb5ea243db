package io.davit.network.ingress;

import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Interprets the annotations for other Ingress controllers. */
public final class IngressAnnotations {

    private static final String NGINX_PREFIX = "nginx.ingress.kubernetes.io/";

    private static final Pattern CONTROLLER_ANNOTATION_PATTERN = Pattern.compile(
            "(.*\\.)?(ingress\\.kubernetes\\.io|(nginx|haproxy)\\.(org|com)|haproxy-ingress\\.github\\.io|konghq\\.com)/.*");

    /** Snippets, middlewares and plugins count, because they can contain any restriction. */
    private static final Pattern ACCESS_CONTROL_PATTERN = Pattern.compile(
            "auth|jwt|(allow|deny|white|black)-?list|inbound-cidrs|modsecurity|owasp|waf|snippet|middlewares|plugins|ssl-passthrough|tls\\.options");

    private static final Pattern HOST_WIDE_ANNOTATION_PATTERN =
            Pattern.compile("auth-tls|server-snippet|ssl-passthrough|tls\\.options");
    private static final Pattern HTTPS_REDIRECT_PATTERN =
            Pattern.compile(".*/((force-)?ssl-redirect|redirect-to-https)");
    private static final String ALLOW_HTTP_ANNOTATION = "kubernetes.io/ingress.allow-http";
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
                .filter(HTTPS_REDIRECT_PATTERN.asMatchPredicate().negate())
                .toList();
    }

    /** Returns whether the Ingress forbids plain HTTP. As in ingress-nginx, {@code ssl-redirect} needs a {@code tls} section. */
    static boolean requiresHttps(Ingress ingress) {
        boolean hasTls = !ingress.getSpec().getTls().isEmpty();
        return "false".equals(annotations(ingress).get(ALLOW_HTTP_ANNOTATION))
                || enabledAnnotations(ingress)
                        .filter(CONTROLLER_ANNOTATION_PATTERN.asMatchPredicate())
                        .filter(HTTPS_REDIRECT_PATTERN.asMatchPredicate())
                        .anyMatch(name -> hasTls || !name.equals(NGINX_PREFIX + "ssl-redirect"));
    }

    /** Returns whether a restriction also applies to the paths that other Ingresses define for the same hosts. */
    static boolean hasHostWideAccessControl(Ingress ingress) {
        return accessControlAnnotations(ingress).stream().anyMatch(HOST_WIDE_ANNOTATION_PATTERN.asPredicate());
    }

    private static Stream<String> enabledAnnotations(Ingress ingress) {
        return annotations(ingress).entrySet().stream()
                .filter(annotation -> !DISABLED_VALUES.contains(annotation.getValue()))
                .map(Map.Entry::getKey)
                .sorted();
    }

    private static Map<String, String> annotations(Ingress ingress) {
        return Objects.requireNonNullElse(ingress.getMetadata().getAnnotations(), Map.of());
    }
}
