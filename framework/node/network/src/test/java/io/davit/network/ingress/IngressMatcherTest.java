package io.davit.network.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.network.NetworkFixture;
import io.davit.network.state.NetworkState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IngressMatcherTest {

    private static String ingressYaml(String name, String metadata, String spec) {
        return """
                apiVersion: networking.k8s.io/v1
                kind: Ingress
                metadata: {namespace: shop, name: %s%s}
                spec: {%s}
                """.formatted(name, metadata, spec);
    }

    private static String pathYaml(String path, String type, String service) {
        return "{path: \"%s\", pathType: %s, backend: {service: {name: %s, port: {number: 80}}}}"
                .formatted(path, type, service);
    }

    private static String ruleYaml(String host, String... paths) {
        return "rules: [{host: \"%s\", http: {paths: [%s]}}]".formatted(host, String.join(", ", paths));
    }

    private static IngressRoute route(NetworkFixture networkFixture, String host, String path) {
        return new IngressMatcher(networkFixture.toNetworkState()).route(new Request(false, host, path));
    }

    private static IngressCertificate findCertificate(String host, NetworkFixture networkFixture) {
        NetworkState network = networkFixture.toNetworkState();
        return IngressCertificate.of(host, network, network::secret);
    }

    /* The examples of the documentation. */
    @ParameterizedTest
    @CsvSource({
        "Prefix, /, /foo/bar, true",
        "Exact, /foo, /foo, true",
        "Exact, /foo, /bar, false",
        "Exact, /foo, /foo/, false",
        "Exact, /foo/, /foo, false",
        "Prefix, /foo, /foo, true",
        "Prefix, /foo, /foo/, true",
        "Prefix, /foo/, /foo, true",
        "Prefix, /foo/, /foo/, true",
        "Prefix, /aaa/bb, /aaa/bbb, false",
        "Prefix, /aaa/bbb, /aaa/bbb, true",
        "Prefix, /aaa/bbb/, /aaa/bbb, true",
        "Prefix, /aaa/bbb, /aaa/bbb/, true",
        "Prefix, /aaa/bbb, /aaa/bbb/ccc, true",
        "Prefix, /aaa/bbb, /aaa/bbbxyz, false"
    })
    void matchesPathsElementByElement(String type, String path, String requestPath, boolean matches) {
        assertThat(new PathRule(path, type).matches(requestPath, false)).isEqualTo(matches);
    }

    @ParameterizedTest
    @CsvSource({
        "a.example, /x, exact",
        "a.example, /x/y, long",
        "a.example, /z, short",
        "b.example, /x, nothing",
        "b.c.example, /, star",
        "a.b.c.example, /, nothing"
    })
    void routesToMostSpecificHostAndPath(String host, String path, String service) {
        NetworkFixture networkFixture = new NetworkFixture()
                .addYaml(ingressYaml(
                        "a",
                        "",
                        ruleYaml(
                                "a.example",
                                pathYaml("/", "Prefix", "short"),
                                pathYaml("/x", "Prefix", "long"),
                                pathYaml("/x", "Exact", "exact"))))
                .addYaml(ingressYaml("c", "", ruleYaml("*.c.example", pathYaml("/", "Prefix", "star"))));

        IngressRoute route = route(networkFixture, host, path);

        if (service.equals("nothing")) {
            assertThat(route).hasToString("no Ingress has a rule for the host " + host);
        } else {
            assertThat(((IngressRoute.ToService) route).service().name()).isEqualTo(service);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "/cart(/|$)(.*), /$2, /cart/items/3, /items/3",
        "/cart(/|$)(.*), /$2, /cart, /",
        "/cart, /, /cart/items/3, /",
        "/cart, '', /cart/items/3, /cart/items/3"
    })
    void rewritesPathWithRewriteTargetAnnotation(String path, String target, String requestPath, String rewrittenPath) {
        NetworkFixture networkFixture = new NetworkFixture()
                .addYaml(ingressYaml(
                        "a",
                        ", annotations: {nginx.ingress.kubernetes.io/rewrite-target: \"" + target + "\"}",
                        ruleYaml("a.example", pathYaml(path, "ImplementationSpecific", "cart"))));

        assertThat(((IngressRoute.ToService) route(networkFixture, "a.example", requestPath)).path())
                .isEqualTo(rewrittenPath);
    }

    @Test
    void ignoresIngressWithUnknownIngressClass() {
        NetworkFixture networkFixture = new NetworkFixture()
                .addYaml(ingressYaml(
                        "a", "", "ingressClassName: nginx, " + ruleYaml("a.example", pathYaml("/", "Prefix", "s"))));

        assertThat(route(networkFixture, "a.example", "/"))
                .hasToString("Ingress shop/a specifies the class nginx, which does not exist");

        networkFixture.addYaml("""
                apiVersion: networking.k8s.io/v1
                kind: IngressClass
                metadata: {name: nginx}
                spec: {controller: k8s.io/ingress-nginx}
                """);
        assertThat(route(networkFixture, "a.example", "/")).isInstanceOf(IngressRoute.ToService.class);
    }

    @ParameterizedTest
    @CsvSource({
        "nginx.ingress.kubernetes.io/auth-type: basic, /admin, true",
        "nginx.ingress.kubernetes.io/auth-type: basic, /, false",
        "nginx.ingress.kubernetes.io/auth-url: x, //admin/, true",
        "nginx.ingress.kubernetes.io/whitelist-source-range: x, /x/../%61dmin/%, true",
        "nginx.ingress.kubernetes.io/allowlist-source-range: x, /admin, true",
        "nginx.ingress.kubernetes.io/denylist-source-range: x, /admin, true",
        "nginx.ingress.kubernetes.io/configuration-snippet: x, /admin, true",
        "nginx.ingress.kubernetes.io/auth-tls-secret: x, /, true",
        "traefik.ingress.kubernetes.io/router.middlewares: x, /admin, true",
        "nginx.org/basic-auth-secret: x, /admin, true",
        "nginx.ingress.kubernetes.io/enable-global-auth: \"false\", /admin, false",
        "nginx.ingress.kubernetes.io/rewrite-target: /, /admin, false",
        "example.com/author: jane, /admin, false"
    })
    void accessControlAnnotationsBlockOnlyTheBuiltInController(String annotation, String path, boolean blocked) {
        NetworkFixture cluster = new NetworkFixture()
                .addYaml(ingressYaml("open", "", ruleYaml("a.example", pathYaml("/", "Prefix", "s"))))
                .addYaml(ingressYaml(
                        "admin",
                        ", annotations: {" + annotation + "}",
                        ruleYaml("a.example", pathYaml("/admin", "Prefix", "s"))));

        assertThat(IngressMatcher.builtIn(cluster.toNetworkState()).route(new Request(false, "a.example", path)))
                .isInstanceOf(blocked ? IngressRoute.Blocked.class : IngressRoute.ToService.class);
        assertThat(route(cluster, "a.example", path)).isInstanceOf(IngressRoute.ToService.class);
    }

    @ParameterizedTest
    @CsvSource({
        "nginx, davit.io/ingress-controller, false, true",
        "nginx, k8s.io/ingress-nginx, false, false",
        "null, k8s.io/ingress-nginx, false, true",
        "null, k8s.io/ingress-nginx, true, false"
    })
    void builtInControllerServesOnlyMatchingIngressClasses(
            String name, String controller, boolean isDefault, boolean served) {
        NetworkFixture cluster = new NetworkFixture()
                .addYaml(ingressYaml(
                        "a",
                        "",
                        "ingressClassName: " + name + ", " + ruleYaml("a.example", pathYaml("/", "Prefix", "s"))))
                .addYaml("""
                        apiVersion: networking.k8s.io/v1
                        kind: IngressClass
                        metadata: {name: nginx, annotations: {ingressclass.kubernetes.io/is-default-class: "%s"}}
                        spec: {controller: %s}
                        """.formatted(isDefault, controller));

        assertThat(IngressMatcher.builtIn(cluster.toNetworkState()).route(new Request(false, "a.example", "/")))
                .isInstanceOf(served ? IngressRoute.ToService.class : IngressRoute.NoMatch.class);
    }

    @ParameterizedTest
    @CsvSource({
        "nginx.ingress.kubernetes.io/force-ssl-redirect: \"true\", false, /login, true",
        "nginx.ingress.kubernetes.io/force-ssl-redirect: \"true\", false, //%6cogin, true",
        "nginx.ingress.kubernetes.io/force-ssl-redirect: \"true\", false, /, false",
        "nginx.ingress.kubernetes.io/force-ssl-redirect: \"false\", true, /login, false",
        "nginx.ingress.kubernetes.io/ssl-redirect: \"true\", true, /login, true",
        "nginx.ingress.kubernetes.io/ssl-redirect: \"true\", false, /login, false",
        "haproxy.org/ssl-redirect: \"true\", false, /login, true",
        "kubernetes.io/ingress.allow-http: \"false\", true, /login, true"
    })
    void redirectsPlainHttpIfAnAnnotationForbidsIt(String annotation, boolean tls, String path, boolean redirected) {
        IngressMatcher matcher = IngressMatcher.builtIn(new NetworkFixture()
                .addYaml(ingressYaml("open", "", ruleYaml("a.example", pathYaml("/", "Prefix", "s"))))
                .addYaml(ingressYaml(
                        "login",
                        ", annotations: {" + annotation + "}",
                        (tls ? "tls: [{hosts: [a.example]}], " : "")
                                + ruleYaml("a.example", pathYaml("/login", "Prefix", "s"))))
                .toNetworkState());

        assertThat(matcher.route(new Request(false, "a.example", path)))
                .isInstanceOf(redirected ? IngressRoute.HttpsRedirect.class : IngressRoute.ToService.class);
        assertThat(matcher.route(new Request(true, "a.example", path))).isInstanceOf(IngressRoute.ToService.class);
    }

    @Test
    void reportsMissingOrInvalidTlsSecret() {
        NetworkFixture networkFixture = new NetworkFixture()
                .addYaml(ingressYaml(
                        "a",
                        "",
                        "tls: [{hosts: [\"*.example\"], secretName: cert}], "
                                + ruleYaml("a.example", pathYaml("/", "Prefix", "s"))));
        assertThat(findCertificate("a.example", networkFixture).problem()).isEqualTo("there is no Secret shop/cert");
        assertThat(findCertificate("a.b.example", networkFixture).problem())
                .isEqualTo("no Ingress specifies a TLS Secret for a.b.example");

        networkFixture.addYaml(
                "{apiVersion: v1, kind: Secret, metadata: {namespace: shop, name: cert}, data: {tls.crt: aGk=}}");
        assertThat(findCertificate("a.example", networkFixture).problem())
                .isEqualTo("the Secret shop/cert lacks tls.crt or tls.key");

        networkFixture.addYaml(
                "{apiVersion: v1, kind: Secret, metadata: {namespace: shop, name: cert}, data: {tls.crt: aGk=, tls.key: aGk=}}");
        assertThat(findCertificate("a.example", networkFixture).problem())
                .isEqualTo("the Secret shop/cert holds no certificate in tls.crt");
    }
}
