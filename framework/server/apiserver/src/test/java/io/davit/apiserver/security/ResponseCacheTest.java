package io.davit.apiserver.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

class ResponseCacheTest {

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    @Test
    void expiresEntriesByPerEntryTtl() {
        InstantSource time = () -> now;
        ResponseCache<String, String> cache = new ResponseCache<>(10, time.withZone(ZoneOffset.UTC));
        cache.put("long", "allowed", Duration.ofMinutes(5));
        cache.put("short", "denied", Duration.ofSeconds(30));
        cache.put("never", "denied", Duration.ZERO);
        assertThat(cache.get("never")).isNull();

        now = now.plusSeconds(29);
        assertThat(cache.get("short")).isEqualTo("denied");

        now = now.plusSeconds(1);
        assertThat(cache.get("short")).isNull();
        assertThat(cache.get("long")).isEqualTo("allowed");
    }
}
