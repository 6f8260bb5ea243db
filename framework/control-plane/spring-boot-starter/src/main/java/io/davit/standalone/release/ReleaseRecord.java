package io.davit.standalone.release;

import io.davit.model.json.Json;
import java.lang.module.ModuleDescriptor;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a store records about the application.
 *
 * @param history the releases in the order of their first installation
 * @param installed the release whose CRDs, webhooks and operators are in charge; null in a new store
 * @param webhooks the admission webhooks of that release; null until it has created its beans
 */
public record ReleaseRecord(
        List<Release> history,
        @Nullable Release installed,
        @Nullable JsonNode webhooks) {

    static final ReleaseRecord NONE = new ReleaseRecord(List.of(), null, null);

    private static final int MAX_HISTORY = 100;

    /** What a replica does about its own release. */
    enum Decision {
        /** It installs the release, or keeps it installed, and runs the operators. */
        LEAD,
        /** A newer release is running. */
        FOLLOW,
        /** A newer release is installed, but none of its replicas is left. */
        ROLL_BACK
    }

    /** @param running the releases of the replicas that hold a Lease and are not stopping */
    Decision decide(Release own, Collection<Release> running) {
        if (installed == null || !isNewer(installed, own)) {
            return Decision.LEAD;
        }
        // A release that was never installed may be unable to start.
        return running.stream().anyMatch(other -> history.contains(other) && isNewer(other, own))
                ? Decision.FOLLOW
                : Decision.ROLL_BACK;
    }

    /** Returns whether a release is known to succeed all that have written to the store. Only such a one may remove a field. */
    boolean isUpgrade(Release release) {
        return !history.isEmpty() && history.stream().allMatch(other -> isNewer(release, other));
    }

    /** Of two builds with the same version, the one that was first installed later is newer. */
    private boolean isNewer(Release one, Release other) {
        return Comparator.comparing((Release each) -> ModuleDescriptor.Version.parse(each.version()))
                        .thenComparing(each -> history.contains(each) ? history.indexOf(each) : history.size())
                        .compare(one, other)
                > 0;
    }

    /** @param ownWebhooks null if they are not known yet */
    ReleaseRecord withInstalled(Release own, @Nullable JsonNode ownWebhooks) {
        List<Release> all =
                Stream.concat(history.stream(), Stream.of(own)).distinct().toList();
        return new ReleaseRecord(
                all.subList(Math.max(0, all.size() - MAX_HISTORY), all.size()),
                own,
                ownWebhooks == null && own.equals(installed) ? webhooks : ownWebhooks);
    }

    static ReleaseRecord readFrom(ObjectNode configMap) {
        JsonNode data = configMap.path("data");
        return new ReleaseRecord(
                data.path("history").asString("").lines().map(Release::parse).toList(),
                data.has("installed") ? Release.parse(data.path("installed").asString()) : null,
                data.has("webhooks") ? Json.parse(data.path("webhooks").asString()) : null);
    }

    ObjectNode writeTo(ObjectNode configMap) {
        ObjectNode data = configMap
                .putObject("data")
                .put("history", history.stream().map(Release::toString).collect(Collectors.joining("\n")))
                .put("installed", Objects.requireNonNull(installed).toString());
        if (webhooks != null) {
            data.put("webhooks", Json.text(webhooks));
        }
        return configMap;
    }
}
