package io.davit.network;

import io.davit.network.service.Frontend;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Gives single connections one of the endpoints that they may get, as nodes do: any of them, or with {@code sessionAffinity: ClientIP} the one that
 * the client had last.
 */
public final class Sessions {

    private static final int REMEMBERED = 10_000;

    private record Client(String name, String port) {}

    private record Kept(String endpoint, Instant last) {}

    private final Map<Client, Kept> kept = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Client, Kept> eldest) {
            return size() > REMEMBERED;
        }
    };

    /**
     * Empty if the way ends before there is an endpoint, or outside of the cluster. The connection may still end at the endpoint: see {@link
     * Way.Branch#end}.
     */
    public Optional<Way.Branch> next(Way way, Instant now) {
        List<Way.Branch> branches = way.branches();
        if (branches.isEmpty()) {
            return Optional.empty();
        }
        Way.Branch any = branches.get(ThreadLocalRandom.current().nextInt(branches.size()));
        return Optional.of(way.entry()
                .map(Way.Entry::frontend)
                .filter(frontend -> frontend.affinity() > 0)
                .map(frontend -> remembered(way, frontend, any, now))
                .orElse(any));
    }

    private synchronized Way.Branch remembered(Way way, Frontend frontend, Way.Branch any, Instant now) {
        Client client = new Client(way.from(), frontend.name());
        Kept before = kept.get(client);
        Way.Branch chosen = way.branches().stream()
                .filter(each -> before != null
                        && each.endpoint().equals(before.endpoint())
                        && before.last().plusSeconds(frontend.affinity()).isAfter(now))
                .findFirst()
                .orElse(any);
        kept.put(client, new Kept(chosen.endpoint(), now));
        return chosen;
    }
}
