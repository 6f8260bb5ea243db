package com.example.peer;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.CustomResourceDefinitionContext;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.javaoperatorsdk.operator.Operator;
import org.junit.jupiter.api.Test;

/**
 * The test of {@code davit new}, on fabric8's mock server. It starts no Spring context. The mock server has no
 * server-side apply, schema validation or RBAC.
 */
@EnableKubernetesMockClient(crud = true)
class JosdkOperatorTest {
    KubernetesMockServer server;
    KubernetesClient client;

    @Test
    void servesThePage() {
        server.expectCustomResource(CustomResourceDefinitionContext.fromCustomResourceType(WebPage.class));
        Operator operator = new Operator(settings -> settings.withKubernetesClient(client)
                .withSSABasedCreateUpdateMatchForDependentResources(false)
                .withUseSSAToPatchPrimaryResource(false));
        operator.register(new JosdkOperator.Pages());
        operator.start();
        try {
            WebPage page = new WebPage();
            page.setMetadata(new ObjectMetaBuilder().withName("hello").build());
            page.setSpec(new WebPage.Spec("<h1>Ahoy</h1>", null, null));
            page.setStatus(new WebPage.Status(null, -1L, null));
            client.resource(page).create();

            WebPage reconciled = client.resource(page)
                    .waitUntilCondition(each -> each.getStatus() != null && each.getStatus().url() != null, 30, SECONDS);
            assertThat(reconciled.getStatus().url()).isEqualTo("http://hello");
            assertThat(client.configMaps().withName("hello").get().getData()).containsEntry("index.html", "<h1>Ahoy</h1>");
        } finally {
            operator.stop();
        }
    }
}
