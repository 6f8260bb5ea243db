package io.davit.backup.restore;

import io.davit.backup.content.ObjectPath;
import io.davit.backup.restore.ObjectWriter.Result;
import io.davit.backup.restore.Planned.Action;
import io.davit.backup.restore.Tally.Done;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Restores the planned objects step by step, concurrently within each step. */
final class Steps {

    private static final int AT_ONCE = 16;

    /**
     * Retry delays in milliseconds, for objects rejected by a webhook or extension API server that is itself being
     * restored.
     */
    private static final List<Integer> LATER = List.of(500, 1_000, 2_000, 4_000, 8_000);

    private final List<Planned> planned;
    private final ClusterObjects cluster;
    private final ObjectWriter writer;
    private final Tally tally;

    private final boolean dryRun;

    /** Returns the reason an object must not be written, if any. */
    private final Function<Planned, Optional<String>> obstacles;

    /**
     * Resources, and groups written as {@code *.example.com}, that become available once other objects are restored.
     */
    private final Set<String> coming = new HashSet<>();

    private final Set<String> newNamespaces = new HashSet<>();
    private final List<Result> results = new ArrayList<>();

    Steps(
            List<Planned> planned,
            ClusterObjects cluster,
            ObjectWriter writer,
            Tally tally,
            boolean dryRun,
            Function<Planned, Optional<String>> obstacles) {
        this.obstacles = obstacles;
        this.planned = planned;
        this.cluster = cluster;
        this.writer = writer;
        this.tally = tally;

        this.dryRun = dryRun;
        for (Planned each : planned) {
            switch (each.to().resource()) {
                case "customresourcedefinitions.apiextensions.k8s.io" ->
                    coming.add(each.to().name());
                case "apiservices.apiregistration.k8s.io" ->
                    coming.add(each.to().name().replaceFirst("^[^.]+", "*"));
                default -> {
                    // defines no resources
                }
            }
        }
    }

    /**
     * @param files restores volume files, before any workload uses them
     */
    void all(Runnable files) {
        Map<Integer, List<Planned>> steps = planned.stream()
                .collect(Collectors.groupingBy(
                        each -> Order.of(each.from().resource()), TreeMap::new, Collectors.toList()));
        steps.putIfAbsent(Order.NAMESPACES, List.of());
        steps.putIfAbsent(Order.BEFORE_PODS, List.of());
        List<Planned> later = new ArrayList<>();
        steps.forEach((step, objects) -> {
            if (!objects.isEmpty()) {
                tally.begin("restoring " + objects.getFirst().to().resource());
            }
            later.addAll(restore(objects, !dryRun));
            switch (step) {
                case Order.DEFINITIONS -> awaitDefinitions(objects);
                case Order.NAMESPACES -> addNamespaces();
                case Order.BEFORE_PODS -> files.run();
                default -> {
                    // needs no follow-up
                }
            }
        });
        again(later);
        if (!dryRun) {
            finish();
        }
    }

    /**
     * @return the objects to retry later
     */
    private List<Planned> restore(List<Planned> objects, boolean later) {
        List<Planned> postponed = new ArrayList<>();
        Queue<Planned> reassigned = new ConcurrentLinkedQueue<>();
        List<Result> all = new ArrayList<>(objects.stream()
                .gather(Gatherers.mapConcurrent(AT_ONCE, object -> restoreOrDefer(object, reassigned)))
                .flatMap(Optional::stream)
                .toList());
        reassigned.stream()
                .gather(Gatherers.mapConcurrent(AT_ONCE, service -> restore(service, true)))
                .forEach(all::add);
        for (Result result : all) {
            if (later && result.again() && mayCome(result.planned().to())) {
                postponed.add(result.planned());
            } else {
                results.add(result);
                tally.add(result.planned().to(), result.done(), result.detail());
            }
        }
        return postponed;
    }

    private boolean mayCome(ObjectPath object) {
        return cluster.serves(object.resource())
                || coming.contains(object.resource())
                || coming.contains("*." + object.group());
    }

    private Optional<Result> restoreOrDefer(Planned object, Queue<Planned> deferred) {
        try {
            return Optional.of(restore(object, false));
        } catch (ObjectWriter.NodePortTaken e) {
            deferred.add(object);
            return Optional.empty();
        }
    }

    private Result restore(Planned object, boolean reassign) {
        Optional<String> obstacle = obstacles.apply(object);
        if (obstacle.isPresent()) {
            return Result.without(object, Done.Failed, obstacle.get(), false);
        }
        if (dryRun) {
            boolean known = cluster.serves(object.to().resource())
                    && !newNamespaces.contains(String.valueOf(object.to().namespace()));
            if (object.action() == Action.CREATE && (!known || object.present() != null)) {
                return Result.without(object, Done.Created, "", false);
            }
            if (object.action() == Action.RECREATE) {
                return Result.without(object, Done.Recreated, object.detail(), false);
            }
        }
        return InFlightBytes.with(object.entry(), () -> writer.restore(object, reassign));
    }

    private void again(List<Planned> postponed) {
        List<Planned> left = postponed;
        for (int i = 0; i < LATER.size() && !left.isEmpty(); i++) {
            tally.begin("retrying %d objects".formatted(left.size()));
            ClusterObjects.pause(LATER.get(i));
            cluster.discover();
            left = restore(left, i < LATER.size() - 1);
        }
    }

    private void awaitDefinitions(List<Planned> definitions) {
        if (dryRun) {
            return;
        }
        definitions.forEach(definition -> cluster.awaitEstablished(definition.to()));
        cluster.discover();
    }

    /** Creates the target namespaces that are not in the run. */
    private void addNamespaces() {
        Set<String> all = planned.stream()
                .map(each -> each.to().namespace())
                .filter(namespace -> namespace != null)
                .collect(Collectors.toSet());
        for (String name : all) {
            ObjectPath path = new ObjectPath("", "v1", "namespaces", null, name);
            if (cluster.get(path).isEmpty()) {
                newNamespaces.add(name);
                if (!dryRun) {
                    create(path);
                }
            }
        }
    }

    private void create(ObjectPath namespace) {
        try {
            cluster.create(namespace, Plan.namespace(namespace.name()));
            tally.addUnplanned(namespace, Done.Created, "it is not in the backup");
        } catch (KubernetesClientException e) {
            if (e.getCode() != ClusterObjects.CONFLICT) {
                tally.addUnplanned(namespace, Done.Failed, String.valueOf(e.getMessage()));
            }
        }
    }

    private void finish() {
        tally.begin("restoring owner references and managed fields");
        results.stream()
                .filter(result -> !result.uid().isEmpty())
                .gather(Gatherers.mapConcurrent(
                        AT_ONCE, result -> InFlightBytes.with(result.planned().entry(), () -> writer.finish(result))))
                .flatMap(Optional::stream)
                .forEach(failed -> tally.add(failed.planned().to().toString(), failed.done(), failed.detail()));
    }
}
