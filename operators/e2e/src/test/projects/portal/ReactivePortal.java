package com.example.shop;

import io.davit.standalone.client.StandaloneClients;
import io.fabric8.kubernetes.client.KubernetesClientException;
import org.springframework.http.ResponseEntity;
import org.springframework.security.core.Authentication;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

@RestController
class ReactivePortal {

    private final StandaloneClients clients;

    ReactivePortal(StandaloneClients clients) {
        this.clients = clients;
    }

    @PostMapping("/teams/{team}/databases/{name}")
    Mono<Database> order(@PathVariable String team, @PathVariable String name, Authentication user) {
        return Mono.fromCallable(() -> clients.forUser(user).resource(Orders.database(team, name)).create())
                .subscribeOn(Schedulers.boundedElastic());
    }

    @ExceptionHandler
    ResponseEntity<String> rejected(KubernetesClientException e) {
        return ResponseEntity.status(e.getCode()).body(e.getStatus().getMessage());
    }
}
