package io.davit.operator.runtime.informer;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.ClientVariant;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.KubernetesJson;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PartialObjectMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OnDemandCacheTest {

    private static final Key FIRST_RESOURCE = new Key("default", "first");
    private static final Key SECOND_RESOURCE = new Key("default", "second");

    private static TestServer server;

    /** The names of the Secrets that were requested in full, and "all" for a list or watch of full Secrets. */
    private final List<String> fullObjectRequests = new CopyOnWriteArrayList<>();

    private InformerFactory informerFactory;

    @BeforeAll
    static void start() {
        server = new TestServer();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void createInformers() {
        informerFactory = new InformerFactory(new ApiClient(
                ClientVariant.derive(server.client(), "test", new Interceptor() {
                    @Override
                    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
                        String query = String.valueOf(request.uri().getQuery());
                        if (request.uri().getPath().endsWith("/secrets")
                                && !request.headers("Accept").toString().contains("PartialObjectMetadata")) {
                            fullObjectRequests.add(
                                    query.contains("metadata.name=") ? query.replaceAll(".*name=|&.*", "") : "all");
                        }
                    }
                }),
                new KubernetesJson(),
                Duration.ofMinutes(1)));
    }

    @AfterEach
    void closeInformersAndDeleteSecrets() {
        informerFactory.close();
        server.client().secrets().inNamespace("default").delete();
    }

    private static Key applySecret(String name, String team, String value) {
        return Key.of(server.client()
                .resource(new SecretBuilder()
                        .withNewMetadata()
                        .withNamespace("default")
                        .withName(name)
                        .addToLabels("team", team)
                        .addToAnnotations("copy", value)
                        .endMetadata()
                        .addToData("value", value)
                        .build())
                .serverSideApply());
    }

    private RelatedCache<Secret> startCache(String selector, boolean byLabels) {
        RelatedCache<Secret> cache = informerFactory.relatedCache(
                new WatchScope<>(Kind.of(Secret.class), selector, "", Set.of(), ""), byLabels);
        informerFactory.start(List.of(cache.informerCache()), Duration.ofMinutes(1));
        return cache;
    }

    private static List<String> secretValues(RelatedCache<Secret> cache, Key resource, Key... objects) {
        return cache.getByNames(resource, List.of(objects)).values().stream()
                .map(secret -> secret.getData().get("value"))
                .toList();
    }

    @Test
    void fetchesReferencedObjectsOncePerVersion() {
        Key login = applySecret("login", "a", "AAAA");
        Key other = applySecret("other", "a", "AAAA");
        RelatedCache<Secret> cache = startCache("", false);

        assertThat(secretValues(cache, FIRST_RESOURCE, login, new Key("default", "missing")))
                .containsExactly("AAAA");
        assertThat(secretValues(cache, SECOND_RESOURCE, login)).containsExactly("AAAA");
        assertThat(fullObjectRequests).containsExactly("login");
        HasMetadata unrelated = cache.informerCache().get(other).orElseThrow();
        assertThat(unrelated).isInstanceOf(PartialObjectMetadata.class);
        assertThat(unrelated.getMetadata().getAnnotations()).isEmpty();

        applySecret("login", "a", "BBBB");
        TestServer.await("the change", informerFactory::cachesMatchServer);
        assertThat(secretValues(cache, FIRST_RESOURCE, login)).containsExactly("BBBB");
        assertThat(secretValues(cache, SECOND_RESOURCE, login)).containsExactly("BBBB");
        assertThat(fullObjectRequests).containsExactly("login", "login");

        server.client().secrets().inNamespace("default").withName("login").delete();
        TestServer.await("the deletion", informerFactory::cachesMatchServer);
        assertThat(secretValues(cache, FIRST_RESOURCE, login)).isEmpty();
    }

    @Test
    void keepsAnObjectUntilNoResourceReferencesIt() {
        Key login = applySecret("login", "a", "AAAA");
        RelatedCache<Secret> cache = startCache("", false);
        secretValues(cache, FIRST_RESOURCE, login);
        secretValues(cache, SECOND_RESOURCE, login);
        cache.releaseReferences(FIRST_RESOURCE);
        secretValues(cache, SECOND_RESOURCE, login);
        assertThat(fullObjectRequests).hasSize(1);
        secretValues(cache, SECOND_RESOURCE);
        secretValues(cache, FIRST_RESOURCE, login);
        assertThat(fullObjectRequests).hasSize(2);
    }

    @Test
    void readsOnlySelectedSecrets() {
        Key mine = applySecret("mine", "a", "AAAA");
        applySecret("theirs", "b", "BBBB");
        assertThat(startCache("", true).listByLabels(FIRST_RESOURCE, "default", Map.of("team", "a")))
                .extracting(Key::of)
                .containsExactly(mine);
        assertThat(fullObjectRequests).containsExactly("mine");
    }

    @Test
    void omitsObjectDeletedOrRelabeledBeforeFetch() {
        Key relabeled = applySecret("relabeled", "a", "AAAA");
        Key deleted = applySecret("deleted", "a", "AAAA");
        RelatedCache<Secret> cache = startCache("team=a", false);
        informerFactory.close();
        applySecret("relabeled", "b", "BBBB");
        server.client().secrets().inNamespace("default").withName("deleted").delete();
        assertThat(secretValues(cache, FIRST_RESOURCE, relabeled, deleted)).isEmpty();
    }
}
