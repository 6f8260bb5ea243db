package io.davit.registry.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.model.GroupResource;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.registry.TestRegistry;
import io.davit.registry.memory.MemoryLimits;
import io.davit.registry.memory.MemoryLimits.Priority;
import io.davit.registry.memory.ObjectMemory;
import io.davit.registry.request.Caller;
import io.davit.registry.request.ResourceTarget;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MemoryAdmissionTest {

    private static final int MIB = 1 << 20;

    private final TestRegistry registry = new TestRegistry();
    private final ObjectMemory memory = registry.registry().catalog().memory();
    private final Random random = new Random(1);

    @BeforeEach
    void createNamespaces() {
        for (String name : List.of("red", "green", "blue")) {
            registry.create(registry.target("v1/namespaces", "", ""), "{'metadata': {'name': '%s'}}".formatted(name));
        }
        memory.setLimits(new MemoryLimits(4 * MIB, 2 * MIB));
    }

    @AfterEach
    void close() {
        registry.close();
    }

    @Test
    void aFullNamespaceRejectsGrowthUntilObjectsAreDeleted() {
        ApiException rejection = fill("red");

        assertThat(rejection.reason()).isEqualTo(Reason.FORBIDDEN);
        assertThat(rejection)
                .hasMessageContainingAll("namespace red", "limit is 2.0 MiB", "davit.server.max-namespace-memory");
        assertThat(memory.bytesByNamespace().get("red")).isBetween(2L * MIB, 2L * MIB + 50_000);
        assertRejected(() -> registry.patch(map("red", "m0"), "{'data': {'b': '%s'}}".formatted(text(10_000))));
        assertThatThrownBy(() -> create("red", "m0", "")).hasMessageContaining("already exists");
        create("blue", "other", text(20_000));

        registry.delete(map("red", "m1"));
        registry.delete(map("red", "m2"));
        create("red", "again", text(20_000));
    }

    @Test
    void minorWritesUseAReserveThatIsLimitedToo() {
        fill("red");

        registry.patch(map("red", "m0"), "{'metadata': {'finalizers': ['example.com/a']}}");
        createLease("red", "leader");
        assertRejected(() -> {
            for (int i = 0; i < 10_000; i++) {
                createLease("red", "l" + i);
            }
        });
        assertThat(memory.bytesByNamespace().get("red")).isLessThan(2L * MIB * 5 / 4 + 10_000);
    }

    @Test
    void aStoreFarAboveItsLimitsCanStillShrinkAndElectLeaders() {
        create("red", "kept", text(20_000));
        registry.patch(map("red", "kept"), "{'metadata': {'finalizers': ['example.com/a', 'example.com/b']}}");
        createLease("red", "leader");
        fill("red");
        memory.setLimits(new MemoryLimits(MIB / 2, MIB / 4));

        registry.patch(
                registry.target("coordination.k8s.io/v1/leases", "red", "leader"), "{'spec': {'holderIdentity': 'b'}}");
        createLease("kube-system", "controllers");
        registry.patch(map("red", "m0"), "{'data': {'a': 'short'}}");
        registry.delete(map("red", "kept"));
        registry.patch(map("red", "kept"), "{'metadata': {'finalizers': ['example.com/b']}}");
        registry.patch(map("red", "kept"), "{'metadata': {'finalizers': null}}");

        assertThat(registry.get(map("red", "kept"))).isNull();
    }

    @Test
    void aSmallNamespaceKeepsWritingWhenOthersHaveReachedTheTotal() {
        fill("red");

        assertThat(fill("green")).hasMessageContaining("davit.server.max-object-memory");
        create("blue", "small", text(20_000));
        assertThat(fill("blue")).hasMessageContaining("davit.server.max-object-memory");
        assertThat(memory.totalBytes()).isLessThan(5L * MIB);
    }

    @Test
    void theServersOwnOperatorsKeepWorkingWhateverTenantsHaveStored() {
        fill("red");
        fill("green");
        memory.setLimits(new MemoryLimits(2 * MIB, MIB));
        WriteOptions application = new WriteOptions(
                false,
                FieldValidation.IGNORE,
                "test",
                Caller.of("application", "system:masters", Caller.OWN_OPERATORS_GROUP),
                any -> {});
        String run = "{'metadata': {'name': 'run'}}";

        assertRejected(() -> registry.create(map("blue", ""), run));
        registry.create(map("blue", ""), run, application);

        // In a full namespace, they can only report that.
        assertRejected(() -> registry.create(map("red", ""), run, application));
        String report = "{'metadata': {'annotations': {'ready': 'False'}}}";
        assertRejected(() -> registry.patch(map("red", "m0"), report));
        registry.patch(map("red", "m0"), report, Precondition.NONE, application);
    }

    @Test
    void theServersOwnOperatorsCannotFillTheHeap() {
        GroupResource maps = new GroupResource("", "configmaps");
        memory.openAccount(any -> "red").add("large", Runtime.getRuntime().maxMemory() / 2);

        assertRejected(() -> memory.reserve(maps, "blue", "next", 1, new Priority(false, true)));
    }

    @Test
    void countsTheCachesThatAreNotLoaded() {
        ResourceTarget secrets = registry.target("v1/secrets", "red", "");
        for (int i = 0; i < 3; i++) {
            registry.create(secrets, "{'metadata': {'name': 's%d'}, 'data': {'a': '%s'}}".formatted(i, text(400_000)));
        }
        secrets.servedVersion().storage().close();
        assertThat(memory.bytesByNamespace()).doesNotContainKey("red");
        // As after a restart, no write has loaded all caches for this catalog.
        registry.registry().catalog().update(all -> all);

        assertRejected(() -> create("red", "more", text(100_000)));
    }

    @Test
    void anUpdateOfTheSameLengthCannotUndoTheCompression() {
        memory.setLimits(MemoryLimits.NONE);
        for (int i = 0; i < 12; i++) {
            create("red", "m" + i, "a".repeat(900_000));
        }
        memory.setLimits(new MemoryLimits(0, MIB));

        registry.patch(map("red", "m11"), "{'data': {'a': '%s'}}".formatted("b".repeat(900_000)));
        assertRejected(() -> registry.patch(map("red", "m11"), "{'data': {'a': '%s'}}".formatted(text(900_000))));
    }

    @Test
    void writesInProgressDelayOthersInsteadOfExceedingTheLimit() {
        Runnable release =
                memory.reserve(new GroupResource("", "configmaps"), "red", "large", 2 * MIB, Priority.LOWEST);

        assertThatThrownBy(() -> create("red", "next", ""))
                .isInstanceOfSatisfying(
                        ApiException.class, e -> assertThat(e.reason()).isEqualTo(Reason.TOO_MANY_REQUESTS));
        release.run();
        create("red", "next", "");
    }

    private ApiException fill(String namespace) {
        for (int i = 0; i < 1_000; i++) {
            try {
                create(namespace, "m" + i, text(20_000));
            } catch (ApiException e) {
                return e;
            }
        }
        throw new AssertionError("no write was rejected");
    }

    private static void assertRejected(ThrowingCallable write) {
        assertThatThrownBy(write).hasMessageContaining("exceeded memory limit");
    }

    private void create(String namespace, String name, String text) {
        registry.create(map(namespace, ""), "{'metadata': {'name': '%s'}, 'data': {'a': '%s'}}".formatted(name, text));
    }

    private void createLease(String namespace, String name) {
        registry.create(
                registry.target("coordination.k8s.io/v1/leases", namespace, ""),
                "{'metadata': {'name': '%s'}, 'spec': {'holderIdentity': 'a'}}".formatted(name));
    }

    private ResourceTarget map(String namespace, String name) {
        return registry.target("v1/configmaps", namespace, name);
    }

    private String text(int length) {
        byte[] bytes = new byte[length / 4 * 3];
        random.nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }
}
