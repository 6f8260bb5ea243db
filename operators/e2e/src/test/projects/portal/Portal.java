package com.example.shop;

import io.davit.standalone.client.StandaloneClients;
import io.fabric8.kubernetes.client.KubernetesClientException;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class Portal {

    private final StandaloneClients clients;

    Portal(StandaloneClients clients) {
        this.clients = clients;
    }

    @PostMapping("/teams/{team}/databases/{name}")
    void order(@PathVariable String team, @PathVariable String name) {
        clients.forCurrentUser().resource(Orders.database(team, name)).create();
    }

    @ExceptionHandler
    ResponseEntity<String> rejected(KubernetesClientException e) {
        return e.getStatus() == null
                ? ResponseEntity.internalServerError().build()
                : ResponseEntity.status(e.getCode()).body(e.getStatus().getMessage());
    }
}
