package io.davit.apiserver.discovery;

import io.davit.apiserver.discovery.HealthCheck.Endpoint;
import io.davit.apiserver.request.Query;
import io.davit.model.json.Json;
import io.davit.registry.metrics.Metrics;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code /healthz}, {@code /livez} and {@code /readyz}. The response is {@code ok}, or one line per check if a
 * check fails or {@code ?verbose} is set. The reason for a failure is only shown at the check's own path.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/health-checks/">Kubernetes API health endpoints</a>
 */
public final class Health {

    private static final String TEXT_CONTENT_TYPE = "text/plain; charset=utf-8";

    private final List<HealthCheck> checks;

    /** Takes the checks in the order in which they are reported. */
    public Health(List<HealthCheck> checks) {
        this.checks = new CopyOnWriteArrayList<>(checks);
    }

    /** Adds the checks of components that start later. */
    public void add(List<HealthCheck> additionalChecks) {
        checks.addAll(additionalChecks);
    }

    /** The result of a check at an endpoint such as {@code readyz}. */
    public record Result(String check, String endpoint, boolean healthy) {}

    /** Runs every check for each endpoint that it belongs to. */
    public List<Result> results() {
        return checks.stream()
                .flatMap(check -> check.partOf().stream()
                        .sorted()
                        .map(endpoint -> new Result(
                                check.name(),
                                endpoint.pathName(),
                                runCheck(check, endpoint).isEmpty())))
                .toList();
    }

    /** Runs the checks of {@code /readyz} until one fails. */
    public boolean isReady() {
        return checks.stream()
                .filter(check -> check.partOf().contains(Endpoint.READYZ))
                .allMatch(check -> runCheck(check, Endpoint.READYZ).isEmpty());
    }

    private static String runCheck(HealthCheck check, Endpoint endpoint) {
        String problem = check.problem().get();
        Metrics.HEALTH_CHECKS
                .withLabels(check.name(), problem.isEmpty() ? "success" : "error", endpoint.pathName())
                .inc();
        return problem;
    }

    /** Returns whether a path is a health endpoint. Serving it may block on the store or on other components. */
    public static boolean isHealthPath(String path) {
        return Stream.of(Endpoint.values())
                .map(endpoint -> "/" + endpoint.pathName())
                .anyMatch(served -> path.equals(served) || path.startsWith(served + "/"));
    }

    /** Returns the response for a path, or null if it is not a health endpoint or names an unknown check. */
    public @Nullable DocumentResponse answer(String path, Query query) {
        for (Endpoint endpoint : Endpoint.values()) {
            String name = endpoint.pathName();
            if (path.equals("/" + name)) {
                return handleAllChecks(endpoint, name, query);
            }
            if (path.startsWith("/" + name + "/")) {
                return handleSingleCheck(endpoint, path.substring(name.length() + 2));
            }
        }
        return null;
    }

    private @Nullable DocumentResponse handleSingleCheck(Endpoint endpoint, String name) {
        for (HealthCheck check : checks) {
            if (check.name().equals(name) && check.partOf().contains(endpoint)) {
                String problem = runCheck(check, endpoint);
                return problem.isEmpty()
                        ? textResponse(200, "ok")
                        : textResponse(500, "internal server error: " + problem + "\n");
            }
        }
        return null;
    }

    private DocumentResponse handleAllChecks(Endpoint endpoint, String name, Query query) {
        TreeSet<String> excluded = new TreeSet<>(query.allValues("exclude"));
        StringBuilder lines = new StringBuilder();
        boolean healthy = true;
        for (HealthCheck check : checks) {
            if (!check.partOf().contains(endpoint)) {
                continue;
            }
            if (excluded.remove(check.name())) {
                lines.append("[+]").append(check.name()).append(" excluded: ok\n");
            } else if (runCheck(check, endpoint).isEmpty()) {
                lines.append("[+]").append(check.name()).append(" ok\n");
            } else {
                lines.append("[-]").append(check.name()).append(" failed: reason withheld\n");
                healthy = false;
            }
        }
        if (!excluded.isEmpty()) {
            lines.append("warn: some health checks cannot be excluded: no matches for ")
                    .append(excluded.stream().map(Json::quote).collect(Collectors.joining(", ")))
                    .append('\n');
        }
        if (!healthy) {
            return textResponse(500, lines + name + " check failed\n");
        }
        return textResponse(200, query.has("verbose") ? lines + name + " check passed\n" : "ok");
    }

    private static DocumentResponse textResponse(int code, String text) {
        return DocumentResponse.of(code, TEXT_CONTENT_TYPE, text.getBytes(StandardCharsets.UTF_8));
    }
}
