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

    private static final int CACHE_SIZE = 10_000;

    private record Client(String name, String port) {}

    private record Affinity(String endpoint, Instant lastUsed) {}

    private final Map<Client, Affinity> affinities = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Client, Affinity> eldest) {
            return size() > CACHE_SIZE;
        }
    };

    /**
     * Returns the selected branch, or empty if the connection fails before an endpoint or leaves the cluster. It may
     * still fail at the endpoint: see {@link ConnectionTrace.Branch#failedStep}.
     */
    public Optional<ConnectionTrace.Branch> next(ConnectionTrace trace, Instant now) {
        List<ConnectionTrace.Branch> branches = trace.branches();
        if (branches.isEmpty()) {
            return Optional.empty();
        }
        ConnectionTrace.Branch any = branches.get(ThreadLocalRandom.current().nextInt(branches.size()));
        return Optional.of(trace.entry()
                .map(ConnectionTrace.Entry::frontend)
                .filter(frontend -> frontend.affinity() > 0)
                .map(frontend -> withSessionAffinity(trace, frontend, any, now))
                .orElse(any));
    }

    private synchronized ConnectionTrace.Branch withSessionAffinity(
            ConnectionTrace trace, Frontend frontend, ConnectionTrace.Branch any, Instant now) {
        Client client = new Client(trace.from(), frontend.name());
        Affinity before = affinities.get(client);
        ConnectionTrace.Branch selected = trace.branches().stream()
                .filter(each -> before != null
                        && each.endpoint().equals(before.endpoint())
                        && before.lastUsed().plusSeconds(frontend.affinity()).isAfter(now))
                .findFirst()
                .orElse(any);
        affinities.put(client, new Affinity(selected.endpoint(), now));
        return selected;
    }
}
