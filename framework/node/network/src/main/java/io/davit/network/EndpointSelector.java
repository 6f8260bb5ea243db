package io.davit.network;

import io.davit.network.service.Frontend;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Selects an endpoint for each connection as kube-proxy does: any eligible one, or the client's previous one with
 * {@code sessionAffinity: ClientIP}.
 */
public final class EndpointSelector {

    private static final int MAX_AFFINITY_ENTRIES = 10_000;

    private record AffinityKey(String name, String port) {}

    private record Affinity(String endpoint, Instant lastUsed) {}

    private final Map<AffinityKey, Affinity> affinities = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<AffinityKey, Affinity> eldest) {
            return size() > MAX_AFFINITY_ENTRIES;
        }
    };

    /**
     * Returns the selected branch, or empty if the connection fails before an endpoint or leaves the cluster. It may
     * still fail at the endpoint: see {@link ConnectionTrace.Branch#failedStep}.
     */
    public Optional<ConnectionTrace.Branch> select(ConnectionTrace trace, Instant now) {
        List<ConnectionTrace.Branch> branches = trace.branches();
        if (branches.isEmpty()) {
            return Optional.empty();
        }
        ConnectionTrace.Branch randomBranch =
                branches.get(ThreadLocalRandom.current().nextInt(branches.size()));
        return Optional.of(trace.entry()
                .map(ConnectionTrace.Entry::frontend)
                .filter(frontend -> frontend.affinity() > 0)
                .map(frontend -> withSessionAffinity(trace, frontend, randomBranch, now))
                .orElse(randomBranch));
    }

    private synchronized ConnectionTrace.Branch withSessionAffinity(
            ConnectionTrace trace, Frontend frontend, ConnectionTrace.Branch randomBranch, Instant now) {
        AffinityKey client = new AffinityKey(trace.from(), frontend.name());
        Affinity before = affinities.get(client);
        ConnectionTrace.Branch selected = trace.branches().stream()
                .filter(each -> before != null
                        && each.endpoint().equals(before.endpoint())
                        && before.lastUsed().plusSeconds(frontend.affinity()).isAfter(now))
                .findFirst()
                .orElse(randomBranch);
        affinities.put(client, new Affinity(selected.endpoint(), now));
        return selected;
    }
}
