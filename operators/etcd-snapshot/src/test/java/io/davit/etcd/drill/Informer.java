package io.davit.etcd.drill;

import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.EtcdWatch;
import io.davit.etcd.member.MemberClient;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.WatchResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Like Kubernetes' reflector, it resumes its watch from the last revision, and lists again only after a compaction. */
final class Informer implements AutoCloseable {

    private final Gateway gateway;
    private final Map<String, String> cache = new ConcurrentHashMap<>();
    private final Thread thread = Thread.ofVirtual().unstarted(this::run);
    private long revision;

    Informer(Gateway gateway) {
        this.gateway = gateway;
    }

    void start() {
        thread.start();
    }

    Map<String, String> cache() {
        return Map.copyOf(cache);
    }

    private void run() {
        try {
            while (true) {
                try {
                    listAndWatch();
                } catch (EtcdException e) {
                    revision = e.reason() == EtcdException.Reason.Compacted ? 0 : revision;
                } catch (IOException e) {
                    // The next attempt uses another member.
                }
                Thread.sleep(200);
            }
        } catch (InterruptedException e) {
            // The test is over.
        }
    }

    private void listAndWatch() throws IOException, InterruptedException {
        if (revision == 0) {
            Gateway.Listing listing = gateway.list();
            cache.clear();
            cache.putAll(listing.values());
            revision = listing.revision();
        }
        try (MemberClient member = MemberClient.forEndpoint(gateway.nextEndpoint(), null);
                EtcdWatch watch = member.watch(revision + 1)) {
            while (true) {
                watch.next(Duration.ofSeconds(1))
                        .map(WatchResponse::getEventsList)
                        .orElse(List.of())
                        .forEach(this::apply);
            }
        }
    }

    private void apply(Event event) {
        String key = event.getKv().getKey().toStringUtf8();
        if (event.getType() == Event.EventType.DELETE) {
            cache.remove(key);
        } else {
            cache.put(key, event.getKv().getValue().toStringUtf8());
        }
        revision = event.getKv().getModRevision();
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
