package io.davit.registry.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.model.error.ApiException;
import io.davit.registry.TestRegistry;
import io.davit.registry.request.ResourceTarget;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SizeLimitsTest {

    private static final int MIB = 1024 * 1024;

    private final TestRegistry registry = new TestRegistry();
    private final ResourceTarget podTemplateTarget = registry.target("v1/podtemplates", "default", "t");

    @AfterEach
    void close() {
        registry.close();
    }

    @Test
    void warnsAboutObjectsOverTheEtcdSizeLimit() {
        registry.create(podTemplateTarget, podTemplateJson(14 * MIB / 10));
        assertThat(registry.warnings()).isEmpty();

        registry.replace(podTemplateTarget, podTemplateJson(16 * MIB / 10));
        assertThat(registry.warnings())
                .singleElement()
                .asString()
                .matches("the object is \\d+ bytes: etcd-backed clusters reject more than 1572864");
    }

    @Test
    void rejectsOversizedObjectsLikeEtcdIfConfigured() {
        registry.registry().writer().enforceEtcdSizeLimit();
        String large = podTemplateJson(16 * MIB / 10);

        assertThatThrownBy(() -> registry.create(podTemplateTarget, large))
                .isInstanceOfSatisfying(
                        ApiException.class,
                        rejection -> assertThat(rejection.code()).isEqualTo(500))
                .hasMessage("etcdserver: request is too large");
        registry.create(podTemplateTarget, podTemplateJson(14 * MIB / 10));
        assertThatThrownBy(() -> registry.replace(podTemplateTarget, large))
                .hasMessage("etcdserver: request is too large");
    }

    private static String podTemplateJson(int size) {
        return "{'metadata':{'name':'t'},'template':{'spec':{'containers':[{'name':'c','image':'i','args':['"
                + "x".repeat(size) + "']}]}}}";
    }
}
