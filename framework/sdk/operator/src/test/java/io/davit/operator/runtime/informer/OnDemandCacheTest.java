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

    private static final Key FIRST = new Key("default", "first");
    private static final Key SECOND = new Key("default", "second");

    private static TestServer server;

    /** The names of the Secrets that were requested in full, and "all" for a list or watch of full Secrets. */
    private final List<String> requested = new CopyOnWriteArrayList<>();

    private InformerFactory informers;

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
        informers = new InformerFactory(new ApiClient(
                ClientVariant.of(server.client(), "test", new Interceptor() {
                    @Override
                    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
                        String query = String.valueOf(request.uri().getQuery());
                        if (request.uri().getPath().endsWith("/secrets")
                                && !request.headers("Accept").toString().contains("PartialObjectMetadata")) {
                            requested.add(
                                    query.contains("metadata.name=") ? query.replaceAll(".*name=|&.*", "") : "all");
                        }
                    }
                }),
                new KubernetesJson(),
                Duration.ofMinutes(1)));
    }

    @AfterEach
    void clear() {
        informers.close();
        server.client().secrets().inNamespace("default").delete();
    }

    private static Key apply(String name, String team, String value) {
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

    private RelatedCache<Secret> watch(String selector, boolean byLabels) {
        RelatedCache<Secret> cache =
                informers.relatedCache(new WatchScope<>(Kind.of(Secret.class), selector, "", Set.of(), ""), byLabels);
        informers.start(List.of(cache.informer()), Duration.ofMinutes(1));
        return cache;
    }

    private static List<String> values(RelatedCache<Secret> cache, Key resource, Key... objects) {
        return cache.getByNames(resource, List.of(objects)).values().stream()
                .map(secret -> secret.getData().get("value"))
                .toList();
    }

    @Test
    void readsOnlyReferencedObjectsAndEachVersionOnce() {
        Key login = apply("login", "a", "AAAA");
        Key other = apply("other", "a", "AAAA");
        RelatedCache<Secret> cache = watch("", false);

        assertThat(values(cache, FIRST, login, new Key("default", "missing"))).containsExactly("AAAA");
        assertThat(values(cache, SECOND, login)).containsExactly("AAAA");
        assertThat(requested).containsExactly("login");
        HasMetadata unrelated = cache.informer().get(other).orElseThrow();
        assertThat(unrelated).isInstanceOf(PartialObjectMetadata.class);
        assertThat(unrelated.getMetadata().getAnnotations()).isEmpty();

        apply("login", "a", "BBBB");
        TestServer.await("the change", informers::cachesMatchServer);
        assertThat(values(cache, FIRST, login)).containsExactly("BBBB");
        assertThat(values(cache, SECOND, login)).containsExactly("BBBB");
        assertThat(requested).containsExactly("login", "login");

        server.client().secrets().inNamespace("default").withName("login").delete();
        TestServer.await("the deletion", informers::cachesMatchServer);
        assertThat(values(cache, FIRST, login)).isEmpty();
    }

    @Test
    void keepsAnObjectUntilNoResourceReferencesIt() {
        Key login = apply("login", "a", "AAAA");
        RelatedCache<Secret> cache = watch("", false);
        values(cache, FIRST, login);
        values(cache, SECOND, login);
        cache.forget(FIRST);
        values(cache, SECOND, login);
        assertThat(requested).hasSize(1);
        values(cache, SECOND);
        values(cache, FIRST, login);
        assertThat(requested).hasSize(2);
    }

    @Test
    void readsOnlySelectedSecrets() {
        Key mine = apply("mine", "a", "AAAA");
        apply("theirs", "b", "BBBB");
        assertThat(watch("", true).listByLabels(FIRST, "default", Map.of("team", "a")))
                .extracting(Key::of)
                .containsExactly(mine);
        assertThat(requested).containsExactly("mine");
    }

    @Test
    void omitsAnObjectThatChangedAfterItsMetadataWasReported() {
        Key relabeled = apply("relabeled", "a", "AAAA");
        Key deleted = apply("deleted", "a", "AAAA");
        RelatedCache<Secret> cache = watch("team=a", false);
        informers.close();
        apply("relabeled", "b", "BBBB");
        server.client().secrets().inNamespace("default").withName("deleted").delete();
        assertThat(values(cache, FIRST, relabeled, deleted)).isEmpty();
    }
}
