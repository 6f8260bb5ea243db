package com.example.shop;

import io.davit.operator.ReconcileTrigger;
import java.time.Clock;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
record ProductController(Products products, Clock clock, ReconcileTrigger trigger) {

    @PutMapping("/products/{name}")
    void add(@PathVariable String name) {
        products.save(new Product(name, clock.instant()));
        trigger.reconcileAll(Storefront.class);
    }
}
