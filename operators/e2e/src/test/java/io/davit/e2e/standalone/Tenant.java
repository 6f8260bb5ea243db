package io.davit.e2e.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;

/** Writes Databases in its namespace with kubectl, through any replica and API version, and remembers what was acknowledged. */
final class Tenant implements AutoCloseable {

    private static final int MAX_DATABASES = 25;

    /** Both values only grow, so a write with an unknown outcome never takes one below what was acknowledged. */
    record Values(int gigabytes, int backups) {}

    private final String name;
    private final List<ShopProcess> replicas;
    private final Random random;
    private final Map<String, Values> acknowledged = new TreeMap<>();
    private final Map<String, Integer> counts = new ConcurrentSkipListMap<>();
    private int counter = 10;
    private volatile boolean writing;
    private Future<?> writer = CompletableFuture.completedFuture(null);

    Tenant(String name, List<ShopProcess> replicas, long seed) {
        this.name = name;
        this.replicas = replicas;
        this.random = new Random(seed);
    }

    void startWriting() {
        writing = true;
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            while (writing) {
                writeOnce(replicas.get(random.nextInt(replicas.size())));
                Thread.sleep(300); // paces the load
            }
            return true;
        });
        writer = task;
        Thread.ofVirtual().start(task);
    }

    private void writeOnce(ShopProcess replica) throws IOException, InterruptedException {
        String version = random.nextBoolean() ? "v1" : "v2";
        String size = version.equals("v1") ? "gigabytes" : "capacity";
        boolean creates = acknowledged.isEmpty() || (acknowledged.size() < MAX_DATABASES && random.nextInt(15) == 0);
        int next = ++counter;
        String database =
                creates ? "db" + next : List.copyOf(acknowledged.keySet()).get(random.nextInt(acknowledged.size()));
        Values before = acknowledged.getOrDefault(database, new Values(0, 0));
        String patch = "patch databases.%s.example.com %s --type merge -p '{\"spec\": {\"%%s\": %%d}}'"
                .formatted(version, database);
        int choice = creates ? 0 : random.nextInt(3);
        String command = switch (choice) {
            case 0 ->
                "apply --server-side --force-conflicts -f - <<END\napiVersion: example.com/%s\nkind: Database\nmetadata: {name: %s}\nspec: {%s: %d}\nEND"
                        .formatted(version, database, size, next);
            case 1 -> patch.formatted("backups", next);
            default -> patch.formatted(size, before.gigabytes() - 1);
        };
        String output =
                kubectl(replica, "-o 'jsonpath=stored {.spec.%s} 0{.spec.backups}' %s\ntrue".formatted(size, command));
        Optional<Values> stored = output.lines()
                .filter(line -> line.startsWith("stored "))
                .map(Tenant::parse)
                .findFirst();
        stored.ifPresent(values -> {
            assertThat(choice).as("the forbidden edit %s", command).isLessThan(2);
            // The first release warns that it does not know the second field.
            assertNotBelow(
                    database,
                    values,
                    new Values(
                            choice == 0 ? next : before.gigabytes(),
                            choice == 1 && !output.contains("unknown field") ? next : before.backups()));
            acknowledged.put(database, values);
        });
        counts.merge(
                version + (stored.isPresent() ? " stored" : output.contains("cannot shrink") ? " rejected" : " failed"),
                1,
                Integer::sum);
    }

    /** Stops writing, and compares what each replica serves with what was acknowledged. */
    Map<String, Values> verify() throws Exception {
        close();
        for (ShopProcess replica : replicas) {
            Map<String, Values> served = read(replica);
            assertThat(served.keySet()).containsAll(acknowledged.keySet());
            served.forEach((database, values) ->
                    assertNotBelow(database, values, acknowledged.getOrDefault(database, values)));
        }
        return read(replicas.getFirst());
    }

    private Map<String, Values> read(ShopProcess replica) throws IOException, InterruptedException {
        return kubectl(
                        replica,
                        "get databases.v1.example.com -o 'jsonpath={range .items[*]}{.metadata.name} {.spec.gigabytes} 0{.spec.backups}{\"\\n\"}{end}'")
                .lines()
                .collect(Collectors.toMap(line -> line.split(" ")[0], Tenant::parse));
    }

    /** Forgets the writes that a restore has discarded on purpose. */
    void resetTo(Map<String, Values> restored) {
        acknowledged.clear();
        acknowledged.putAll(restored);
    }

    /** Returns the number of writes by their version and outcome. */
    Map<String, Integer> counts() {
        return counts;
    }

    private String kubectl(ShopProcess replica, String arguments) throws IOException, InterruptedException {
        return replica.terminal().run("kubectl --as %1$s -n %1$s --request-timeout 20s ".formatted(name) + arguments);
    }

    private static Values parse(String line) {
        String[] words = line.split(" ");
        return new Values(Integer.parseInt(words[1]), Integer.parseInt(words[2]));
    }

    private void assertNotBelow(String database, Values actual, Values minimum) {
        assertThat(actual.gigabytes())
                .as("gigabytes of %s/%s", name, database)
                .isGreaterThanOrEqualTo(minimum.gigabytes());
        assertThat(actual.backups()).as("backups of %s/%s", name, database).isGreaterThanOrEqualTo(minimum.backups());
    }

    @Override
    public void close() throws InterruptedException, ExecutionException {
        writing = false;
        writer.get();
    }
}
