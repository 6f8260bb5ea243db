package io.davit.e2e.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes two replicas through kills, a new API version, a rollback and a restore, while two tenants write. The seed, {@code
 * -Ddavit.standalone.seed}, selects the writes and the kills.
 */
abstract class ReplicasContract {

    /** Creates one file for each idempotency key, and notices calls that overlap. */
    private static final String PROVIDER = """
            import java.nio.channels.FileChannel;
            import java.nio.file.*;

            class Provider {
                static void provision(String id, String key) throws Exception {
                    Path database = Files.createDirectories(Path.of("../provider", id));
                    try (FileChannel file = FileChannel.open(database.resolve(key), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                        if (file.tryLock() == null) {
                            Files.writeString(database.resolve("concurrent-call"), "");
                        }
                        Thread.sleep(200);
                    }
                }
            }
            """;

    @TempDir
    Path temp;

    private final Random random = new Random(Long.getLong("davit.standalone.seed", 1));

    /** Starts the store, adds its dependencies, and returns the application's options for it. */
    abstract String startStore(ShopProject project) throws Exception;

    /** Gives the second replica what it needs from the first. */
    void shareKeys(ShopProcess first, ShopProcess second) throws Exception {}

    abstract void backUpStore(ShopProcess replica) throws Exception;

    /** Called while no replica runs. */
    abstract void restoreStore() throws Exception;

    @Test
    void losesNoValueAndStoresNoForbiddenEdit() throws Exception {
        ShopProject project = ShopProject.create(temp);
        String options = startStore(project);
        List<Path> releases = buildReleases(project);
        try (ShopProcess a = new ShopProcess(temp.resolve("a"), options);
                ShopProcess b = new ShopProcess(temp.resolve("b"), options);
                Tenant red = new Tenant("red", List.of(a, b), random.nextLong());
                Tenant blue = new Tenant("blue", List.of(a, b), random.nextLong())) {
            a.start(releases.get(0));
            shareKeys(a, b);
            b.start(releases.get(0));
            for (String tenant : List.of("red", "blue")) {
                a.terminal()
                        .run(
                                "kubectl create namespace %1$s && kubectl create rolebinding -n %1$s edit --clusterrole=edit --user=%1$s"
                                        .formatted(tenant));
            }
            List<Tenant> tenants = List.of(red, blue);
            tenants.forEach(Tenant::startWriting);
            restart(a, releases.get(0));

            // The older replica serves the new version, and reverts nothing when either one restarts.
            restart(b, releases.get(1));
            String generation = crd(a, ".metadata.generation");
            restart(b, releases.get(1));
            restart(a, releases.get(0));
            assertThat(a.terminal().run("kubectl get --raw /apis/example.com/v2/databases"))
                    .contains("capacity");
            assertThat(crd(a, ".metadata.generation")).isEqualTo(generation);
            restart(a, releases.get(1));

            rollOut(releases.get(2), a, b, ".status.storedVersions[*]", "v2");
            rollOut(releases.get(1), a, b, ".status.storedVersions[*]", "v1");
            Map<String, Tenant.Values> redBackup = red.verify();
            Map<String, Tenant.Values> blueBackup = blue.verify();
            assertThat(redBackup.values()).anyMatch(values -> values.backups() > 0);
            awaitReconciled(a);
            backUpStore(a);

            tenants.forEach(Tenant::startWriting);
            rollOut(releases.get(0), a, b, ".spec.versions[*].name", "v1");
            restart(a, releases.get(0));
            assertThat(red.verify()).isNotEqualTo(redBackup);
            assertThat(blue.verify()).isNotEqualTo(blueBackup);
            awaitReconciled(b);

            // The backup is of a newer release than the one that opens it.
            a.close();
            b.close();
            restoreStore();
            a.start(releases.get(0));
            b.start(releases.get(0));
            red.resetTo(redBackup);
            blue.resetTo(blueBackup);
            assertThat(red.verify()).isEqualTo(redBackup);
            assertThat(blue.verify()).isEqualTo(blueBackup);

            tenants.forEach(Tenant::startWriting);
            rollOut(releases.get(1), a, b, ".spec.conversion.strategy", "Webhook");
            int databases = red.verify().size() + blue.verify().size();
            awaitReconciled(a);
            System.out.println("Writes: " + red.counts() + " and " + blue.counts());
            assertThat(tenants)
                    .allSatisfy(tenant -> assertThat(tenant.counts())
                            .containsKeys("v1 stored", "v1 rejected", "v2 stored", "v2 rejected"));
            assertThat(temp.resolve("provider").toFile().listFiles())
                    .hasSizeGreaterThanOrEqualTo(databases)
                    .allSatisfy(database -> assertThat(database.list()).hasSize(1));
            b.terminal().run("kubectl delete namespace red blue --timeout=2m");
        }
    }

    /** The second release adds a field and serves v2, and the third one stores it. */
    private static List<Path> buildReleases(ShopProject project) throws IOException, InterruptedException {
        project.addClass("Provider", PROVIDER);
        project.editClass("Databases", "String url(Database database) {", """
                String url(Database database, io.davit.operator.ExternalIdentity identity) throws Exception {
                    Provider.provision(id(database), identity.idempotencyKey());""");
        Path first = project.build("first", "-DskipTests");
        project.addFieldAndApiVersion();
        Path second = project.build("second", "-DskipTests");
        project.editClass("Database", "@Version(\"v1\")", "@Version(value = \"v1\", storage = false)");
        project.editClass("DatabaseV2", "storage = false", "storage = true");
        return List.of(first, second, project.build("third", "-DskipTests"));
    }

    /** Replaces both replicas in any order, and waits for a value in the CRD. */
    private void rollOut(Path jar, ShopProcess a, ShopProcess b, String field, String value) throws Exception {
        for (ShopProcess replica : random.nextBoolean() ? List.of(a, b) : List.of(b, a)) {
            restart(replica, jar);
        }
        Await.atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(crd(a, field)).isEqualTo(value));
    }

    private void restart(ShopProcess replica, Path jar) throws Exception {
        Thread.sleep(2000 + random.nextInt(4000)); // times the fault
        if (random.nextBoolean()) {
            replica.kill();
        } else {
            replica.close();
        }
        replica.start(jar);
    }

    private static String crd(ShopProcess replica, String field) throws IOException, InterruptedException {
        return replica.terminal().run("kubectl get crd databases.example.com -o 'jsonpath={%s}'".formatted(field));
    }

    private static void awaitReconciled(ShopProcess replica) throws IOException, InterruptedException {
        replica.awaitReady("databases.v1.example.com --all-namespaces --selector '!none'");
    }
}
