package io.davit.controllers.namespaces;

import io.davit.controllers.resources.AllObjects;
import io.davit.operator.runtime.controller.Cluster;
import io.davit.operator.runtime.discovery.ServerResource;
import io.davit.operator.runtime.watch.Key;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Follows what terminating namespaces contain, and wakes them when it changes. Of others nothing is kept. */
final class Contents implements AllObjects.Listener {

    /** After this time the content is taken from the watches anew, in case that one ended without telling what had gone. */
    static final Duration LONGEST = Duration.ofMinutes(1);

    private final Cluster cluster;
    private final Map<String, Content> terminating = new ConcurrentHashMap<>();

    Contents(Cluster cluster) {
        this.cluster = cluster;
    }

    /** The content of a namespace, which is followed from now on. */
    Content of(String namespace, AllObjects.Watching watching) {
        Content known = terminating.get(namespace);
        if (known != null && cluster.now().isBefore(known.end())) {
            return known;
        }
        Content content = new Content(cluster.now().plus(LONGEST));
        synchronized (content) {
            // Reports wait until all is there: an object that goes now is not put back.
            terminating.put(namespace, content);
            watching.content(namespace)
                    .forEach((resource, objects) -> objects.forEach(object -> content.put(resource, object)));
        }
        return content;
    }

    /** When to look at a namespace: in the past if there is something to do, or nothing is known of it. */
    Instant next(String namespace) {
        Content known = terminating.get(namespace);
        return known == null ? Instant.MIN : known.next();
    }

    void forget(String namespace) {
        terminating.remove(namespace);
    }

    @Override
    public void present(ServerResource resource, ObjectMeta object) {
        change(object, content -> content.put(resource, object));
    }

    @Override
    public void gone(ServerResource resource, ObjectMeta object) {
        change(object, content -> content.remove(resource, object));
    }

    private void change(ObjectMeta object, Consumer<Content> change) {
        String namespace = object.getNamespace();
        Content content = namespace == null ? null : terminating.get(namespace);
        if (content != null) {
            change.accept(content);
            cluster.wake(new Key(null, namespace));
        }
    }
}
