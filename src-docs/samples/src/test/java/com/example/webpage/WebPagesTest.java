package com.example.webpage;

import static io.davit.test.OptionalFault.RESTART_BETWEEN_CHANGES;
import static io.davit.test.OptionalFault.RESTORED_DEPENDENTS;
import static io.davit.test.OptionalFault.UNREADABLE_NEIGHBOR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.test.ExploreFaults;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OperatorTest(WebPages.class)
class WebPagesTest {

    static final String PAGE = """
            apiVersion: example.com/v1
            kind: WebPage
            metadata: {name: hello}
            spec: {html: <h1>Ahoy</h1>, host: hello.example.com}
            """;

    @Test
    void servesThePage(TestCluster cluster) {
        WebPage page = cluster.apply(PAGE);
        cluster.simulateReady(Deployment.class, "hello");

        assertThat(cluster.awaitReady(page).getStatus().url()).isEqualTo("http://hello.example.com");
        assertThat(cluster.get(ConfigMap.class, "hello").getData()).containsEntry("index.html", "<h1>Ahoy</h1>");
        cluster.awaitIdle();
    }

    @ExploreFaults
    @Tag("slow")
    void servesThePageDespiteFaults(TestCluster cluster) {
        cluster.addInvariant("no server runs without its page",
                state -> state.list(Deployment.class).isEmpty()
                        || state.list(ConfigMap.class).stream().anyMatch(it -> it.getData().containsKey("index.html")));
        WebPage page = cluster.apply(PAGE);
        cluster.simulateReady(Deployment.class, "hello");
        cluster.awaitReady(page);
    }

    @ExploreFaults(atWrites = false, include = {UNREADABLE_NEIGHBOR, RESTORED_DEPENDENTS, RESTART_BETWEEN_CHANGES})
    @Tag("slow")
    void dropsTheIngressThroughRestoresAndRestarts(TestCluster cluster) {
        cluster.apply(PAGE);
        Ingress ingress = cluster.await(Ingress.class, "hello");
        WebPage page = cluster.apply(PAGE.replace(", host: hello.example.com", ""));
        cluster.awaitDeleted(ingress);
        cluster.simulateReady(Deployment.class, "hello");
        cluster.awaitReady(page);
    }

    @Test
    void followsAnEdit(TestCluster cluster) {
        cluster.apply(PAGE);
        Ingress ingress = cluster.await(Ingress.class, "hello");

        cluster.apply(PAGE.replace("Ahoy", "Moin").replace(", host: hello.example.com", ""));
        cluster.awaitDeleted(ingress);
        cluster.await(ConfigMap.class, "hello", it -> it.getData().get("index.html").equals("<h1>Moin</h1>"));
        cluster.await(WebPage.class, "hello", it -> it.getStatus().url().equals("http://hello"));
    }

    @Test
    void recreatesDeletedDependents(TestCluster cluster) {
        cluster.apply(PAGE);
        Service service = cluster.await(Service.class, "hello");

        cluster.delete(service);
        cluster.awaitDeleted(service);
        cluster.await(Service.class, "hello");
    }

    @Test
    void leavesNothingBehind(TestCluster cluster) {
        WebPage page = cluster.apply(PAGE);
        Deployment server = cluster.await(Deployment.class, "hello");

        cluster.delete(page);
        cluster.awaitDeleted(page);
        cluster.awaitDeleted(server);
    }

    @Test
    void rejectsAPageWithoutHtml(TestCluster cluster) {
        assertThatThrownBy(() -> cluster.apply(PAGE.replace("<h1>Ahoy</h1>", "''"))).hasMessageContaining("spec.html");
    }
}
