package io.davit.standalone.replica;

import io.davit.apiserver.application.HostedApplication;
import io.davit.apiserver.application.HostedApplication.Response;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import io.davit.standalone.release.Installer;
import io.davit.standalone.release.Release;
import io.davit.standalone.release.ReleaseRecord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Calls the webhooks of the installed release, because only they fit its CRDs. During a rolling upgrade, an older replica
 * therefore forwards its reviews to a newer one.
 */
public final class WebhookRouter {

    public static final String PATH_PREFIX = HostedApplication.PATH_PREFIX + "releases/";

    /** The longest timeout of a webhook. */
    private static final Duration FORWARDED_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);
    private static final int NO_SUCH_WEBHOOK = 404;
    private static final int MISDIRECTED = 421;

    private final Installer installer;
    private final LocalWebhooks local;
    private final Supplier<List<Replica>> replicas;
    private final ReplicaClient client;

    public WebhookRouter(
            Installer installer, LocalWebhooks local, Supplier<List<Replica>> replicas, ReplicaClient client) {
        this.installer = installer;
        this.local = local;
        this.replicas = replicas;
        this.client = client;
    }

    /** @throws ApiException while they are unknown */
    public JsonNode admissionWebhooks(boolean mutating) {
        ReleaseRecord record = installer.record();
        JsonNode configuration = otherRelease(record).isPresent() ? record.webhooks() : local.configuration();
        if (configuration == null) {
            throw new ApiException(
                    Reason.FORBIDDEN,
                    "the application cannot check writes until it has created its beans; write from an ApplicationRunner, or retry later");
        }
        return LocalWebhooks.select(configuration, mutating);
    }

    /** A write that began before an upgrade may need a webhook that only this replica's release has. */
    public Response review(String path, byte[] review, Duration timeout) {
        return otherRelease(installer.record())
                .map(release -> forward(release, path, review, timeout))
                .filter(response -> response.code() != NO_SUCH_WEBHOOK)
                .orElseGet(() -> local.review(path, review, timeout));
    }

    /** Returns why the webhooks of the installed release cannot be reached. */
    public Optional<String> findProblem() {
        return otherRelease(installer.record())
                .map(release -> forward(release, "/", null, PROBE_TIMEOUT))
                .filter(response -> response.code() != 200)
                .map(response -> new String(response.body(), StandardCharsets.UTF_8));
    }

    /** Handles a review or a probe from another replica, which may still expect another release at this address. */
    public Response handle(String method, String path, byte[] body) {
        String own = PATH_PREFIX + installer.release();
        if (!path.startsWith(own + "/")) {
            return Response.error(MISDIRECTED, "this replica runs the release " + installer.release());
        }
        return method.equals("POST")
                ? local.review(path.substring(own.length()), body, FORWARDED_TIMEOUT)
                : new Response(200, Json.bytes(Json.object()));
    }

    private Optional<Release> otherRelease(ReleaseRecord record) {
        return Optional.ofNullable(record.installed()).filter(release -> !release.equals(installer.release()));
    }

    private Response forward(Release release, String path, byte @Nullable [] review, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        StringBuilder failure = new StringBuilder("no replica of the installed release " + release + " is available");
        for (Replica replica : replicas.get()) {
            Duration remaining = Duration.ofNanos(deadline - System.nanoTime());
            if (replica.release().equals(release) && remaining.isPositive()) {
                try {
                    Response response = client.send(replica.address(), PATH_PREFIX + release + path, review, remaining);
                    if (response.code() != MISDIRECTED) {
                        return response;
                    }
                } catch (IOException e) {
                    failure.append("; ").append(replica.address()).append(": ").append(e);
                }
            }
        }
        return Response.error(500, failure.toString());
    }
}
