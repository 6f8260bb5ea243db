package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.security.test.web.reactive.server.SecurityMockServerConfigurers.csrf;

import io.davit.standalone.client.StandaloneClients;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webtestclient.autoconfigure.AutoConfigureWebTestClient;
import org.springframework.security.test.context.support.WithMockUser;
import org.springframework.test.web.reactive.server.WebTestClient;

@SpringBootTest
@AutoConfigureWebTestClient(timeout = "1m")
class ReactivePortalTest {

    @Test
    @WithMockUser(username = "jane", roles = "RED")
    void ordersOnlyForTheUsersTeam(@Autowired WebTestClient client, @Autowired StandaloneClients clients) {
        KubernetesClient administrator = clients.forAdministrator();
        administrator.load(getClass().getResourceAsStream("/team.yaml")).create();
        WebTestClient portal = client.mutateWith(csrf());

        portal.post().uri("/teams/red/databases/orders").exchange().expectStatus().isOk();
        portal.post().uri("/teams/default/databases/orders").exchange().expectStatus().isForbidden()
                .expectBody(String.class).value(body -> assertThat(body).contains("app:jane"));

        administrator.resources(Database.class).inNamespace("red").withName("orders")
                .waitUntilCondition(orders -> orders.getStatus() != null && orders.getStatus().url() != null, 1, TimeUnit.MINUTES);
    }
}
