package org.example.redis;

import io.fabric8.generator.annotation.Min;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;

@Group("redis.example.com")
@Version("v1")
public class RedisGroup extends CustomResource<RedisGroup.Spec, RedisGroup.Status> implements Namespaced {
    public record Spec(String image, @Min(2) int replicas) {}

    public record Status(String primary) {}
}
