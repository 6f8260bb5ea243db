package com.example.shop;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;

final class Orders {

    static Database database(String team, String name) {
        Database database = new Database();
        database.setMetadata(new ObjectMetaBuilder().withNamespace(team).withName(name).build());
        database.setSpec(new Database.Spec(1));
        return database;
    }
}
