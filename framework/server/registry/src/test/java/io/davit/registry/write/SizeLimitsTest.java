package io.davit.registry.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.model.error.ApiException;
import io.davit.registry.LocalRegistry;
import io.davit.registry.request.ResourceTarget;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SizeLimitsTest {

    private static final int MIB = 1024 * 1024;

    private final LocalRegistry registry = new LocalRegistry();
    private final ResourceTarget template = registry.target("v1/podtemplates", "default", "t");

    @AfterEach
    void close() {
        registry.close();
    }

    @Test
    void warnsAboutObjectsOverTheEtcdSizeLimit() {
        registry.create(template, object(14 * MIB / 10));
        assertThat(registry.warnings()).isEmpty();

        registry.replace(template, object(16 * MIB / 10));
        assertThat(registry.warnings())
                .singleElement()
                .asString()
                .matches("the object is \\d+ bytes: etcd-backed clusters reject more than 1572864");
    }

    @Test
    void rejectsOversizedObjectsLikeEtcdIfConfigured() {
        registry.registry().writer().enforceEtcdSizeLimit();
        String large = object(16 * MIB / 10);

        assertThatThrownBy(() -> registry.create(template, large))
                .isInstanceOfSatisfying(
                        ApiException.class,
                        rejection -> assertThat(rejection.code()).isEqualTo(500))
                .hasMessage("etcdserver: request is too large");
        registry.create(template, object(14 * MIB / 10));
        assertThatThrownBy(() -> registry.replace(template, large)).hasMessage("etcdserver: request is too large");
    }

    private static String object(int size) {
        return "{'metadata':{'name':'t'},'template':{'spec':{'containers':[{'name':'c','image':'i','args':['"
                + "x".repeat(size) + "']}]}}}";
    }
}
