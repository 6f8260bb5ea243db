package io.davit.standalone;

import static io.davit.standalone.RunningShop.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.ServerInternals;
import io.davit.model.json.Json;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.standalone.Shops.First.Database;
import io.davit.standalone.client.StandaloneClients;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.authentication.AuthenticationCredentialsNotFoundException;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;
import tools.jackson.databind.JsonNode;

class StandaloneClientsTest {

    private static final Authentication JANE = user("jane", "reds");

    @TempDir
    static Path temp;

    private static ShopBuild build;
    private static RunningShop shop;
    private static StandaloneClients clients;

    @BeforeAll
    static void start() throws IOException {
        Path policy = Files.writeString(temp.resolve("audit.yaml"), """
                apiVersion: audit.k8s.io/v1
                kind: Policy
                rules: [{level: Metadata, users: ["app:jane"]}]
                """);
        build = ShopBuild.generate(Shops.First.class, "1.0", temp);
        shop = build.start(
                List.of(),
                "--davit.server.audit.policy-file=" + policy,
                "--davit.server.audit.log-path=" + temp.resolve("audit.log"));
        clients = shop.context.getBean(StandaloneClients.class);
    }

    @AfterAll
    static void stop() {
        shop.close();
    }

    @Test
    void appliesTheUsersRbacQuotaAndAuditPolicy() {
        clients.forAdministrator().resourceList("""
                apiVersion: v1
                kind: Namespace
                metadata: {name: red}
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: RoleBinding
                metadata: {name: reds, namespace: red}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: admin}
                subjects: [{apiGroup: rbac.authorization.k8s.io, kind: Group, name: "app:reds"}]
                ---
                apiVersion: v1
                kind: ResourceQuota
                metadata: {name: one, namespace: red}
                spec: {hard: {count/databases.example.com: "1"}}
                """).create();
        eventually(() -> assertThat(
                        shop.get("/api/v1/namespaces/red/resourcequotas/one").at("/status/used"))
                .hasSize(1));
        KubernetesClient jane = clients.forUser(JANE);

        jane.resource(database("red", "orders")).create();

        shop.awaitReconciledBy("first", "red", "orders");
        assertThatThrownBy(() -> jane.resource(database("red", "second")).create())
                .hasMessageContaining("exceeded quota");
        assertThatThrownBy(() -> jane.resource(database("default", "foreign")).create())
                .hasMessageContaining("User \"app:jane\" cannot create");
        assertThatThrownBy(() -> clients.forUser(user("bob", "blues"))
                        .resources(Database.class)
                        .inNamespace("red")
                        .list())
                .hasMessageContaining("User \"app:bob\" cannot list");
        eventually(() -> assertThat(
                        Files.readAllLines(temp.resolve("audit.log")).stream().map(Json::parse))
                .anySatisfy(event -> {
                    assertThat(event.at("/objectRef/name").asString("")).isEqualTo("orders");
                    assertThat(event.at("/user/username").asString("")).isEqualTo("app:jane");
                    assertThat(event.has("impersonatedUser")).isFalse();
                }));
    }

    @Test
    void repeatsNoWriteAfterAServerError() {
        KubernetesClient administrator = clients.forAdministrator();
        administrator.resourceList("""
                apiVersion: rbac.authorization.k8s.io/v1
                kind: RoleBinding
                metadata: {name: jane, namespace: kube-public}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
                subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: "app:jane"}]
                ---
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingWebhookConfiguration
                metadata: {name: broken}
                webhooks:
                - name: broken.example.com
                  clientConfig: {service: {namespace: default, name: missing}}
                  rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]
                  objectSelector: {matchLabels: {broken: "true"}}
                  sideEffects: None
                  admissionReviewVersions: [v1]
                """).create();
        String order =
                "{apiVersion: v1, kind: ConfigMap, metadata: {generateName: a-, namespace: kube-public, labels: {broken: 'true'}}}";
        eventually(() -> assertThatThrownBy(
                        () -> administrator.resource("---\n" + order).dryRun().create())
                .hasMessageContaining("failed calling webhook"));
        KubernetesClient jane = clients.forUser(JANE);

        assertThatThrownBy(() -> jane.resource("---\n" + order).create())
                .hasMessageContaining("failed calling webhook");

        jane.configMaps().inNamespace("kube-public").withName("end").get();
        eventually(() -> assertThat(Files.readAllLines(temp.resolve("audit.log")).stream()
                        .map(Json::parse)
                        .filter(event -> event.path("stage").asString("").equals("ResponseComplete")
                                && event.at("/objectRef/namespace").asString("").equals("kube-public"))
                        .map(event -> event.path("verb").asString("")))
                .containsExactlyInAnyOrder("create", "get"));
    }

    @Test
    void aClientKeepsTheUserWhoWasCurrent() {
        KubernetesClient client;
        SecurityContextHolder.getContext().setAuthentication(JANE);
        try {
            client = clients.forCurrentUser();
        } finally {
            SecurityContextHolder.clearContext();
        }

        assertThat(CompletableFuture.supplyAsync(() -> identityOf(client)).join())
                .containsExactly("app:jane", "app:reds", "system:authenticated");
    }

    @Test
    void givesNoClientToAUserWhoHasNotSignedIn() {
        assertThatThrownBy(clients::forCurrentUser).isInstanceOf(AuthenticationCredentialsNotFoundException.class);
        for (Authentication user : List.of(
                new AnonymousAuthenticationToken("key", "guest", AuthorityUtils.createAuthorityList("reds")),
                UsernamePasswordAuthenticationToken.unauthenticated("jane", "wrong"))) {
            assertThatThrownBy(() -> clients.forUser(user))
                    .isInstanceOf(AuthenticationCredentialsNotFoundException.class);
        }
        assertThatThrownBy(() -> clients.forUser(user("", "reds"))).isInstanceOf(AccessDeniedException.class);
    }

    @Test
    void namesArriveUnchangedBehindThePrefix() {
        assertThat(identityOf(clients.forUser(user("system:admin \"Zoë\"\n", "system:masters", "a,b"))))
                .containsExactly("app:system:admin \"Zoë\"\n", "app:system:masters", "app:a,b", "system:authenticated");
    }

    @Test
    void aUsersClientCannotBecomeAnotherUser() {
        KubernetesClient impersonating = clients.forUser(JANE)
                .newClient(new RequestConfigBuilder()
                        .withImpersonateUsername("root")
                        .withImpersonateGroups("system:masters")
                        .build())
                .adapt(KubernetesClient.class);
        assertThatThrownBy(() -> identityOf(impersonating))
                .hasMessageContaining("User \"app:jane\" cannot impersonate");

        String[] own = clients.forUser(JANE).getConfiguration().getOauthToken().split(":", 3);
        String[] other =
                clients.forAdministrator().getConfiguration().getOauthToken().split(":", 3);
        try (KubernetesClient mixed = new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(clients.forUser(JANE).getConfiguration())
                        .withOauthToken(String.join(":", own[0], other[1], own[2]))
                        .build())
                .build()) {
            assertThatThrownBy(() -> identityOf(mixed))
                    .isInstanceOfSatisfying(
                            KubernetesClientException.class,
                            e -> assertThat(e.getCode()).isEqualTo(401));
        }
    }

    @Test
    void closingAClientLeavesTheOthersWatchesOpen() {
        try (KubernetesClient watching = clients.forAdministrator()) {
            SharedIndexInformer<Database> informer =
                    watching.resources(Database.class).inform();

            clients.forAdministrator().close();
            clients.forAdministrator().resource(database("default", "watched")).create();

            eventually(() -> assertThat(informer.getStore().listKeys()).contains("default/watched"));
        }
    }

    @Test
    @Tag("slow")
    void needsNeitherThePortNorItsCertificateAndReservesSystemNames() throws IOException {
        var certificate = Keyring.inMemory(HostNames.of(List.of("api.example.com")), Clock.systemUTC())
                .serving();
        try (RunningShop other = build.start(
                List.of(),
                "--davit.server.authentication-manager.prefix=",
                "--davit.server.ssl-bundle=api",
                "--spring.ssl.bundle.pem.api.keystore.certificate="
                        + Files.writeString(temp.resolve("crt"), certificate.certificatePem())
                                .toUri(),
                "--spring.ssl.bundle.pem.api.keystore.private-key="
                        + Files.writeString(temp.resolve("key"), certificate.keyPem())
                                .toUri())) {
            ServerInternals.of(other.context.getBean(DavitServer.class)).closePort();
            StandaloneClients unprefixed = other.context.getBean(StandaloneClients.class);
            KubernetesClient administrator = unprefixed.forAdministrator();

            administrator.resource(database("default", "orders")).create();

            eventually(() -> assertThat(administrator.raw("/apis/example.com/v1/databases"))
                    .contains("conditions"));
            assertThat(administrator.resources(Database.class).list().getItems())
                    .hasSize(1);
            assertThat(identityOf(unprefixed.forUser(user("jane", "system:masters", "reds"))))
                    .containsExactly("jane", "reds", "system:authenticated");
            assertThatThrownBy(() -> unprefixed.forUser(user("system:serviceaccount:davit-system:application", "reds")))
                    .isInstanceOf(AccessDeniedException.class);
        }
    }

    private static Authentication user(String name, String... authorities) {
        return new TestingAuthenticationToken(name, "", authorities);
    }

    private static Database database(String namespace, String name) {
        Database database = new Database();
        database.setMetadata(
                new ObjectMetaBuilder().withNamespace(namespace).withName(name).build());
        database.setSpec(new Shops.First.Spec(1));
        return database;
    }

    /** Returns the username, followed by the groups. */
    private static List<String> identityOf(KubernetesClient client) {
        JsonNode user = Json.parse(client.raw(
                        "/apis/authentication.k8s.io/v1/selfsubjectreviews",
                        "POST",
                        Map.of("apiVersion", "authentication.k8s.io/v1", "kind", "SelfSubjectReview")))
                .at("/status/userInfo");
        return Stream.concat(
                        Stream.of(user.path("username")), user.path("groups").valueStream())
                .map(JsonNode::asString)
                .toList();
    }
}
