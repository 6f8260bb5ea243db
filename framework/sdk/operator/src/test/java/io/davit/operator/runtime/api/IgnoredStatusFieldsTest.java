package io.davit.operator.runtime.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class IgnoredStatusFieldsTest {

    @Group("example.com")
    @Version("v1")
    static class Site extends CustomResource<Void, Site.Status> {
        @JsonIgnoreProperties(ignoreUnknown = true)
        record Status(String url) {}
    }

    @Test
    void readsConditionsThatTheStatusClassIgnores() throws IOException {
        Site site = new KubernetesJson().mapper().readValue("""
                {"metadata": {"name": "a"},
                 "status": {"conditions": [{"type": "Ready"}], "other": {}, "url": "http://a", "observedGeneration": 3}}
                """, Site.class);

        assertThat(site.getStatus().url()).isEqualTo("http://a");
        assertThat(ObservedMeta.of(site).conditions())
                .extracting(Condition::getType)
                .containsExactly("Ready");
        assertThat(ObservedMeta.of(site).observedGeneration()).isEqualTo(3);
    }
}
