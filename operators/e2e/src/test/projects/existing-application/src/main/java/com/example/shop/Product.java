package com.example.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.time.Instant;

@Entity
class Product {

    @Id
    private String name;

    private Instant added;

    protected Product() {}

    Product(String name, Instant added) {
        this.name = name;
        this.added = added;
    }
}
