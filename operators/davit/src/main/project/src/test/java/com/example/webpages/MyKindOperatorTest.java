package com.example.webpages;

import static org.assertj.core.api.Assertions.assertThat;

import my.api.MyKind;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
#if example
import io.fabric8.kubernetes.api.model.ConfigMap;
#end
import org.junit.jupiter.api.Test;

/** Runs the operators against an embedded API server, which has the CRD in src/main/api. */
@OperatorTest
class MyKindOperatorTest {

    @Test
#if example
    void createsTheSettings(TestCluster cluster) {
        MyKind resource = cluster.apply("/mykind.yaml");

#if cluster
        ConfigMap settings = cluster.in("default").await(ConfigMap.class, "example-mykind");
#else
        ConfigMap settings = cluster.await(ConfigMap.class, "example-mykind");
#end

        assertThat(settings.getData()).containsEntry("owner", resource.getMetadata().getName());
    }
#else
    void installsTheCrd(TestCluster cluster) {
        // Complete mykind.yaml, and then create the resource with cluster.apply("/mykind.yaml").
        assertThat(cluster.list(MyKind.class)).isEmpty();
    }
#end
}
