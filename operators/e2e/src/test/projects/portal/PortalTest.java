package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;

import io.davit.standalone.client.StandaloneClients;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.security.test.context.support.WithMockUser;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

@SpringBootTest
@AutoConfigureMockMvc
class PortalTest {

    @Test
    @WithMockUser(username = "jane", roles = "RED")
    void ordersOnlyForTheUsersTeam(@Autowired MockMvcTester portal, @Autowired StandaloneClients clients) {
        KubernetesClient administrator = clients.forAdministrator();
        administrator.load(getClass().getResourceAsStream("/team.yaml")).create();

        assertThat(portal.post().uri("/teams/red/databases/orders").with(csrf())).hasStatusOk();
        assertThat(portal.post().uri("/teams/default/databases/orders").with(csrf()))
                .hasStatus(403).bodyText().contains("app:jane");

        administrator.resources(Database.class).inNamespace("red").withName("orders")
                .waitUntilCondition(orders -> orders.getStatus() != null && orders.getStatus().url() != null, 1, TimeUnit.MINUTES);
    }
}
