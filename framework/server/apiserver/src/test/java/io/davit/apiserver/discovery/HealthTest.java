package io.davit.apiserver.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.apiserver.request.Query;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class HealthTest {

    private final Health healthy = new Health(List.of(
            HealthCheck.of("ping", () -> ""),
            HealthCheck.of("etcd", () -> ""),
            HealthCheck.ofReadiness("shutdown", () -> "")));
    private final Health unhealthy =
            new Health(List.of(HealthCheck.of("ping", () -> ""), HealthCheck.of("etcd", () -> "no disk")));

    @Test
    void respondsOkWhenChecksPass() {
        assertThat(responseBody(healthy, "/livez", "")).isEqualTo("ok");
        assertThat(responseBody(healthy, "/readyz/shutdown", "verbose")).isEqualTo("ok");
    }

    @Test
    void listsEveryCheckWhenVerbose() {
        assertThat(responseBody(healthy, "/livez", "verbose=false"))
                .isEqualTo("[+]ping ok\n[+]etcd ok\nlivez check passed\n");
        assertThat(responseBody(healthy, "/readyz", "verbose&exclude=etcd&exclude=nope"))
                .isEqualTo(
                        "[+]ping ok\n[+]etcd excluded: ok\n[+]shutdown ok\n"
                                + "warn: some health checks cannot be excluded: no matches for \"nope\"\nreadyz check passed\n");
    }

    @Test
    void showsFailureReasonsOnlyOnPerCheckEndpoints() {
        assertThat(Objects.requireNonNull(unhealthy.answer("/healthz", Query.EMPTY))
                        .code())
                .isEqualTo(500);
        assertThat(responseBody(unhealthy, "/healthz", ""))
                .isEqualTo("[+]ping ok\n[-]etcd failed: reason withheld\nhealthz check failed\n");
        assertThat(responseBody(unhealthy, "/healthz/etcd", "")).isEqualTo("internal server error: no disk\n");
        assertThat(responseBody(unhealthy, "/healthz", "exclude=etcd")).isEqualTo("ok");
    }

    @Test
    void rejectsUnknownChecks() {
        assertThat(healthy.answer("/livez/shutdown", Query.EMPTY)).isNull();
        assertThat(healthy.answer("/healthz/", Query.EMPTY)).isNull();
        assertThat(healthy.answer("/healthzz", Query.EMPTY)).isNull();
    }

    private static String responseBody(Health health, String path, String query) {
        return new String(
                Objects.requireNonNull(health.answer(path, Query.parse(query))).body(), StandardCharsets.UTF_8);
    }
}
