package org.example.etcd;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;

@Group("etcd.example.com")
@Version("v1")
public class EtcdCluster extends CustomResource<EtcdCluster.Spec, Void> implements Namespaced {

    /**
     * @param image an image of etcd 3.6 or later
     * @param tlsSecret a Secret with ca.crt, tls.crt and tls.key. The certificate must be valid for servers and
     *     clients, with the names NAME.NAMESPACE.svc and *.NAME.NAMESPACE.svc. Every certificate of that CA has full
     *     access.
     */
    public record Spec(
            @NotNull @Min(3) @Max(7) Integer replicas,
            @NotNull String image,
            @NotNull String tlsSecret,
            PodTemplateSpec podTemplate) {}
}
