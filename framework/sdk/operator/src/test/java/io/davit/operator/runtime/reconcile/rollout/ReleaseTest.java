package io.davit.operator.runtime.reconcile.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReleaseTest {

    record Settings(String image, Map<String, String> labels, String adminPassword) {}

    static final class Servers {
        final Settings settings;
        final List<String> calls = new ArrayList<>();
        int count;

        Servers(String image, String pool, String password) {
            settings = new Settings(image, Map.of("pool", pool), password);
        }
    }

    private final String first = Release.idOf(new Servers("db:1", "main", "a"));

    @Test
    void changesWithTheConfiguration() {
        assertThat(List.of(
                        first,
                        Release.idOf(new Servers("db:2", "main", "a")),
                        Release.idOf(new Servers("db:1", "spare", "a"))))
                .doesNotHaveDuplicates();
    }

    @Test
    void dependsOnNeitherStateNorCredentials() {
        Servers restarted = new Servers("db:1", "main", "b");
        restarted.calls.add("connect");
        restarted.count++;

        assertThat(Release.idOf(restarted)).isEqualTo(first);
    }
}
