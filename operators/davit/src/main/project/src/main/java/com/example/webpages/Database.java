package com.example.webpages;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.Min;

// The CustomResourceDefinition is generated from this class, with its Javadoc as descriptions.
/** A database that a team has ordered. */
@Group("example.com")
@Version("v1")
public class Database extends CustomResource<Database.Spec, Database.Status> implements Namespaced {

    /** @param gigabytes The size of its storage, which can only grow. */
    public record Spec(@Min(1) int gigabytes) {}

    public record Status(String url) {}
}
