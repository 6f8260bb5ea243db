package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.standalone.client.StandaloneClients;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest
class ContextTest {

    /** The test class path has the jar of the HPA operator, on which the application does not depend. */
    @Test
    void installsOnlyTheApplicationsKinds(@Autowired StandaloneClients clients) {
        assertThat(clients.forAdministrator().apiextensions().v1().customResourceDefinitions().list().getItems())
                .extracting("metadata.name")
                .containsExactly("databases.example.com");
    }
}
