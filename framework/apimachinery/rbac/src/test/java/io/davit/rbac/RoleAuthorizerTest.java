package io.davit.rbac;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.model.json.Json;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class RoleAuthorizerTest {

    private static final String ROLES_JSON = """
            {"kind":"ClusterRole","metadata":{"name":"viewer"},"rules":[
              {"verbs":["get","list"],"apiGroups":["","apps"],"resources":["pods","pods/log","deployments"]},
              {"verbs":["get"],"nonResourceURLs":["/metrics","/logs/*"]}]}
            {"kind":"ClusterRole","metadata":{"name":"scaler"},"rules":[
              {"verbs":["update"],"apiGroups":["*"],"resources":["*/scale"]},
              {"verbs":["get"],"apiGroups":["batch"],"resources":["*"]}]}
            {"kind":"ClusterRole","metadata":{"name":"owner"},"rules":[
              {"verbs":["*"],"apiGroups":["*"],"resources":["*"]},{"verbs":["*"],"nonResourceURLs":["*"]}]}
            {"kind":"Role","metadata":{"name":"one-secret","namespace":"shop"},"rules":[
              {"verbs":["get","delete"],"apiGroups":[""],"resources":["secrets"],"resourceNames":["key"]},
              {"verbs":["*"],"apiGroups":[""],"resources":["pods/*","config*"]}]}
            """;

    private static final String BINDINGS_JSON = """
            {"metadata":{"name":"a"},"roleRef":{"kind":"ClusterRole","name":"viewer"},"subjects":[{"kind":"User","name":"vera"}]}
            {"metadata":{"name":"b"},"roleRef":{"kind":"ClusterRole","name":"scaler"},"subjects":[{"kind":"Group","name":"ops"}]}
            {"metadata":{"name":"c","namespace":"shop"},"roleRef":{"kind":"ClusterRole","name":"viewer"},"subjects":[{"kind":"User","name":"jane"}]}
            {"metadata":{"name":"d","namespace":"shop"},"roleRef":{"kind":"Role","name":"one-secret"},"subjects":[
              {"kind":"ServiceAccount","name":"robot"},{"kind":"ServiceAccount","name":"far","namespace":"lab"}]}
            {"metadata":{"name":"e","namespace":"shop"},"roleRef":{"kind":"ClusterRole","name":"owner"},"subjects":[{"kind":"Group","name":"shopkeepers"}]}
            {"metadata":{"name":"f","namespace":"shop"},"roleRef":{"kind":"Role","name":"gone"},"subjects":[{"kind":"User","name":"dora"}]}
            """;

    private final RoleAuthorizer authorizer = new RoleAuthorizer();

    RoleAuthorizerTest() {
        for (ObjectNode each : parseObjects(ROLES_JSON)) {
            authorizer.role(
                    new RoleRef(
                            each.path("metadata").path("namespace").asString(""),
                            each.path("metadata").path("name").asString()),
                    Rule.all(each.path("rules")));
        }
        parseObjects(BINDINGS_JSON).forEach(each -> authorizer.binding(Binding.of(each)));
    }

    @ParameterizedTest(name = "{0} {1} {2} {3} in {4}: {5}")
    @CsvSource(nullValues = "-", textBlock = """
            # who            verb       resource                name   namespace  allowed
            vera,            get,       pods,                   p,     shop,      true
            vera,            list,      pods,                   '',    '',        true
            vera,            get,       pods/log,               p,     shop,      true
            vera,            get,       deployments.apps,       d,     lab,       true
            vera,            watch,     pods,                   '',    shop,      false
            vera,            get,       pods/status,            p,     shop,      false
            vera,            get,       deployments.extensions, d,     shop,      false
            jane,            list,      pods,                   '',    shop,      true
            jane,            list,      pods,                   '',    lab,       false
            jane,            list,      pods,                   '',    '',        false
            olaf:ops,        update,    deployments/scale.apps, d,     shop,      true
            olaf:ops,        update,    boats/scale.example.io, b,     shop,      true
            olaf:ops,        update,    deployments.apps,       d,     shop,      false
            olaf:ops,        get,       jobs/status.batch,      j,     shop,      true
            olaf,            update,    deployments/scale.apps, d,     shop,      false
            ops,             update,    deployments/scale.apps, d,     shop,      false
            sa:shop:robot,   get,       secrets,                key,   shop,      true
            sa:lab:far,      delete,    secrets,                key,   shop,      true
            sa:lab:robot,    get,       secrets,                key,   shop,      false
            sa:shop:robot,   get,       secrets,                other, shop,      false
            sa:shop:robot,   list,      secrets,                '',    shop,      false
            sa:shop:robot,   deletecollection, secrets,         '',    shop,      false
            sa:shop:robot,   get,       secrets,                key,   lab,       false
            sa:shop:robot,   get,       pods/log,               p,     shop,      false
            sa:shop:robot,   get,       configmaps,             c,     shop,      false
            kim:shopkeepers, fly,       things/x.example.io,    t,     shop,      true
            kim:shopkeepers, get,       pods,                   p,     lab,       false
            kim:shopkeepers, get,       nodes,                  n,     '',        false
            root:system:masters, fly,   things.example.io,      t,     '',        true
            """)
    void authorizesResourceRequests(
            String user, String verb, String description, String name, String namespace, boolean allowed) {
        int dot = description.indexOf('.');
        String[] resource = (dot < 0 ? description : description.substring(0, dot)).split("/", 2);
        Action action = new Action.OnResource(
                verb,
                dot < 0 ? "" : description.substring(dot + 1),
                resource[0],
                resource.length > 1 ? resource[1] : "",
                namespace,
                name);

        assertThat(authorizer.decide(parseUser(user), action).allowed()).isEqualTo(allowed);
    }

    @ParameterizedTest(name = "{0} {1} {2}: {3}")
    @CsvSource({
        "vera, get, /metrics, true",
        "vera, get, /metrics/, false",
        "vera, post, /metrics, false",
        "vera, get, /logs/a/b, true",
        "vera, get, /logs, false",
        "jane, get, /metrics, false",
        "kim:shopkeepers, get, /metrics, false",
        "root:system:masters, get, /metrics, true"
    })
    void authorizesNonResourceRequests(String user, String verb, String path, boolean allowed) {
        assertThat(authorizer
                        .decide(parseUser(user), new Action.OnPath(verb, path))
                        .allowed())
                .isEqualTo(allowed);
    }

    @Test
    void theDecisionReasonNamesTheBindingAndRole() {
        assertThat(authorizer
                        .decide(parseUser("sa:lab:far"), getAction("secrets", "key"))
                        .reason())
                .isEqualTo(
                        "RBAC: allowed by RoleBinding \"d/shop\" of Role \"one-secret\" to ServiceAccount \"far/lab\"");
        assertThat(authorizer
                        .decide(parseUser("olaf:ops"), new Action.OnResource("get", "batch", "jobs", "", "", ""))
                        .reason())
                .isEqualTo("RBAC: allowed by ClusterRoleBinding \"b\" of ClusterRole \"scaler\" to Group \"ops\"");
        assertThat(authorizer
                        .decide(parseUser("vera"), getAction("secrets", "key"))
                        .reason())
                .isEmpty();
        assertThat(authorizer
                        .decide(parseUser("dora"), getAction("secrets", "key"))
                        .reason())
                .isEqualTo("RBAC: role.rbac.authorization.k8s.io \"gone\" not found");
    }

    @Test
    void forbiddenMessageMatchesKubeApiserver() {
        assertThatThrownBy(() -> authorizer.require(parseUser("jane"), getAction("secrets", "key")))
                .hasMessage("secrets \"key\" is forbidden: User \"jane\" cannot get resource \"secrets\" in API group"
                        + " \"\" in the namespace \"shop\"");
        assertThatThrownBy(() -> authorizer.require(
                        parseUser("dora"), new Action.OnResource("list", "apps", "deployments", "scale", "shop", "")))
                .hasMessage("deployments.apps is forbidden: User \"dora\" cannot list resource \"deployments/scale\" in"
                        + " API group \"apps\" in the namespace \"shop\": RBAC: role.rbac.authorization.k8s.io \"gone\""
                        + " not found");
        assertThatThrownBy(() -> authorizer.require(parseUser("<b>"), new Action.OnPath("get", "/x")))
                .hasMessage("forbidden: User \"&lt;b&gt;\" cannot get path \"/x\"");
    }

    @Test
    void reflectsRoleAndBindingUpdates() {
        Action action = getAction("pods", "p");
        Binding binding = Binding.of(parseObjects(BINDINGS_JSON).get(2));
        assertThat(authorizer.decide(parseUser("jane"), action).allowed()).isTrue();

        authorizer.binding(new Binding("shop", "c", binding.role(), List.of(new Subject.Person("joe"))));
        assertThat(authorizer.decide(parseUser("jane"), action).allowed()).isFalse();
        assertThat(authorizer.decide(parseUser("joe"), action).allowed()).isTrue();

        authorizer.role(binding.role(), List.of());
        assertThat(authorizer.decide(parseUser("joe"), action).allowed()).isFalse();

        authorizer.withoutRole(binding.role());
        assertThat(authorizer.decide(parseUser("joe"), action).reason()).contains("\"viewer\" not found");

        authorizer.withoutBinding("shop", "c");
        assertThat(authorizer.decide(parseUser("joe"), action).reason()).isEmpty();
    }

    @Test
    void matchesServiceAccountBoundAsUserSubject() {
        Action action = getAction("secrets", "key");
        Binding binding = Binding.of(parseObjects(BINDINGS_JSON).get(3));
        authorizer.binding(
                new Binding("shop", "d", binding.role(), List.of(new Subject.Person("system:serviceaccount:lab:far"))));

        assertThat(authorizer.decide(parseUser("sa:lab:far"), action).allowed()).isTrue();
        assertThat(authorizer.decide(parseUser("sa:shop:robot"), action).allowed())
                .isFalse();
        authorizer.binding(binding);
        assertThat(authorizer.decide(parseUser("sa:lab:far"), action).allowed()).isTrue();
    }

    @Test
    void decisionTimeIsIndependentOfUnrelatedBindings() {
        Action action = getAction("pods", "p");
        long few = measureDenialNanos(action);
        for (int i = 0; i < 10_000; i++) {
            Subject subject = new Subject.Person("user-" + i);
            authorizer.binding(new Binding("shop", "of-" + i, new RoleRef("", "viewer"), List.of(subject)));
            authorizer.binding(new Binding("", "of-" + i, new RoleRef("", "scaler"), List.of(subject)));
        }

        // A linear scan would be thousands of times slower.
        assertThat(measureDenialNanos(action)).isLessThan(few * 50 + 1_000_000);
    }

    /** Times a thousand denials, each of which must check every applicable rule. */
    private long measureDenialNanos(Action action) {
        User stranger = parseUser("zoe:a:b");
        long best = Long.MAX_VALUE;
        for (int round = 0; round < 20; round++) {
            long start = System.nanoTime();
            for (int i = 0; i < 1000; i++) {
                assertThat(authorizer.decide(stranger, action) instanceof Decision.Deny)
                        .isTrue();
            }
            best = Math.min(best, System.nanoTime() - start);
        }
        return best;
    }

    private static Action getAction(String resource, String name) {
        return new Action.OnResource("get", "", resource, "", "shop", name);
    }

    /** {@code name:group}, or {@code sa:namespace:name}. */
    private static User parseUser(String text) {
        if (text.startsWith("sa:")) {
            return new TestUser("system:serviceaccount:" + text.substring(3), List.of("system:serviceaccounts"));
        }
        int colon = text.indexOf(':');
        return colon < 0
                ? new TestUser(text, List.of())
                : new TestUser(text.substring(0, colon), List.of("others", text.substring(colon + 1)));
    }

    private static List<ObjectNode> parseObjects(String text) {
        return List.of(text.strip().split("\n(?=\\{)")).stream()
                .map(each -> (ObjectNode) Json.parse(each))
                .toList();
    }

    private record TestUser(String name, List<String> groups) implements User {}
}
