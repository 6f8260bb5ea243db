package io.davit.starter;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.discovery.Health.Result;
import java.util.List;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/** Reports UP while the server's {@code /readyz} checks pass, and otherwise lists the failed checks. */
final class DavitServerHealthIndicator extends AbstractHealthIndicator {

    private final DavitServer server;

    DavitServerHealthIndicator(DavitServer server) {
        this.server = server;
    }

    @Override
    protected void doHealthCheck(Health.Builder health) {
        List<String> failed = server.health().results().stream()
                .filter(result -> result.endpoint().equals("readyz") && !result.healthy())
                .map(Result::check)
                .toList();
        health.status(failed.isEmpty() ? "UP" : "DOWN").withDetail("url", server.url());
        if (!failed.isEmpty()) {
            health.withDetail("failed", failed);
        }
    }
}
