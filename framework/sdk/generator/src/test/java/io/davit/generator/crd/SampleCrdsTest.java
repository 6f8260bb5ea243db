package io.davit.generator.crd;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.generator.GoldenFiles;
import io.davit.generator.TestServer;
import io.davit.generator.samples.certificate.Certificate;
import io.davit.generator.samples.cronjob.CronJob;
import io.davit.generator.samples.memcached.Memcached;
import io.davit.generator.samples.schema.Schema;
import io.davit.generator.samples.tenant.Tenant;
import io.davit.generator.samples.versions.CronJobV2;
import io.davit.generator.samples.webpage.WebPage;
import io.davit.generator.yaml.Yaml;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SampleCrdsTest {

    private static final List<CustomResourceDefinition> SAMPLE_CRDS = CrdGenerator.of(List.of(
            Certificate.class,
            CronJob.class,
            CronJobV2.class,
            Memcached.class,
            Schema.class,
            Tenant.class,
            WebPage.class));

    @Test
    void crdsMatchTheExpectedFiles() {
        SAMPLE_CRDS.forEach(each ->
                GoldenFiles.assertMatches("crd/" + each.getMetadata().getName() + ".yaml", Yaml.serialize(each)));
    }

    @Tag("slow")
    @Test
    void anApiServerAcceptsTheCrds() {
        try (TestServer server = TestServer.start()) {
            server.installCrds(SAMPLE_CRDS);

            assertThat(server.client().resources(WebPage.class).list().getItems())
                    .isEmpty();
        }
    }
}
