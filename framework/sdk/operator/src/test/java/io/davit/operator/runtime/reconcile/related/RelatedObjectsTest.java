package io.davit.operator.runtime.reconcile.related;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Operator;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.Reported;
import io.davit.operator.Resources;
import io.davit.operator.Selection;
import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.reconcile.Site;
import io.davit.operator.runtime.reconcile.SteppedOperator;
import io.davit.operator.runtime.reconcile.TestNamespace;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What a resource is registered for, which decides what enqueues it and what {@code davit explain} shows. */
@Tag("slow")
class RelatedObjectsTest {

    @Operator(name = "sites")
    static final class Sites {
        List<Ref<Service>> names = List.of();
        boolean selects;
        final Map<String, List<String>> received = new ConcurrentHashMap<>();

        @Related
        List<Ref<Service>> named(Site site) {
            return names;
        }

        @Related(selector = "tier", required = false)
        Optional<Ref<Pod>> optional(Site site) {
            return Optional.of(Ref.<Pod>to("pod")).filter(any -> selects);
        }

        @Related(selector = "tier=web")
        Selection<ServiceAccount> labeled(Site site) {
            return Selection.labelled("app", site.getSpec().note());
        }

        @Related
        Selection<Site> followers(Site site) {
            return Selection.referringTo(site, other -> other.getSpec().note());
        }

        @Reported
        Site.Status status(Site site, List<Site> followers) {
            received.put(
                    Resources.name(site),
                    followers.stream().map(Resources::name).toList());
            return new Site.Status("", null);
        }
    }

    @RegisterExtension
    final TestNamespace namespace = new TestNamespace();

    @RegisterExtension
    final SteppedOperator operator = new SteppedOperator(namespace);

    private final Sites sites = new Sites();

    @BeforeEach
    void start() {
        operator.start(sites);
        namespace.createSite("a", 1);
    }

    @Test
    void listsEachKindOfReferenceUntilTheResourceIsGone() {
        sites.names = List.of(Ref.to("web"));
        sites.selects = true;
        namespace.createSite("b", 1);
        namespace.edit("b", "note: a");
        operator.reconcile("a");
        assertThat(references())
                .containsExactlyInAnyOrder(
                        "Service web required", "Pod pod", "ServiceAccount tier=web,app=first", "Site b");

        sites.selects = false;
        operator.reconcile("a");
        assertThat(references()).doesNotContain("Pod pod");

        namespace.delete(Site.class, "a");
        operator.finish("a");
        assertThat(references()).isEmpty();
    }

    @Test
    void namesTheFirstMissingObjectAndEnqueuesWhenItAppears() {
        List<String> enqueued = new CopyOnWriteArrayList<>();
        operator.related().onChange((key, reason) -> enqueued.add(key.name() + ": " + namespace.withoutName(reason)));
        sites.names = List.of(Ref.to("web"), Ref.to("api"));
        assertThat(operator.problemsOf(operator.reconcile("a")))
                .containsExactly("Missing named: Service web does not exist");

        namespace.create(Service.class, "web", "spec: {clusterIP: None}");

        TestServer.await("the event", () -> enqueued.contains("a: Service web was added"));
    }

    @Test
    void rejectsAReferenceToAnotherNamespace() {
        sites.names = List.of(Ref.to("other", "web"));

        assertThat(operator.problemsOf(operator.reconcile("a")))
                .singleElement()
                .asString()
                .contains("set anyNamespace = true");
    }

    @Test
    void objectThatRefersToAnotherResourceEnqueuesBothAndLeavesTheOtherReferrers() {
        for (String name : List.of("b", "c")) {
            namespace.createSite(name, 1);
            namespace.edit(name, "note: a");
        }
        operator.startQueue();
        awaitFollowers(Map.of("a", List.of("b", "c"), "b", List.of(), "c", List.of()));

        namespace.edit("b", "note: c");

        awaitFollowers(Map.of("a", List.of("c"), "b", List.of(), "c", List.of("b")));
        assertThat(references()).contains("Site c").doesNotContain("Site b");
    }

    private void awaitFollowers(Map<String, List<String>> expected) {
        TestServer.await("the followers are " + expected, () -> sites.received.equals(expected));
    }

    private List<String> references() {
        return operator.related().referencesOf(namespace.key("a")).stream()
                .filter(each -> namespace.name().equals(each.namespace()))
                .map(each -> each.kind() + " " + Objects.toString(each.name(), each.labelSelector())
                        + (each.required() ? " required" : ""))
                .toList();
    }
}
