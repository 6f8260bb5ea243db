package io.davit.test.controllers.contract;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;

/** A kind without a status class. */
@Group("contract.example.com")
@Version("v1")
public class Book extends CustomResource<Void, Void> implements Namespaced {}
