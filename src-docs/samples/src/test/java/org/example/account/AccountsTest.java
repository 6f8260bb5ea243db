package org.example.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.External;
import io.davit.operator.ExternalIdentity;
import io.davit.operator.Operator;
import io.davit.operator.Resources;
import io.davit.operator.cache.Key;
import io.davit.operator.client.StandardStatus;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.Lifecycle;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestPropertySource;

/** Without a shutdown timeout, a restart abandons the running calls and writes, as a crash does. */
@OperatorTest(Accounts.class)
@TestPropertySource(properties = {"davit.operator.shutdown-timeout=0s", "davit.operator.retry.initial-interval=5m",
        "logging.level.io.davit.operator=error"})
class AccountsTest {

    private static final int BATCH_SIZE = 200;
    private static final int STEPS = 5;
    private static final AccountService SERVICE = new AccountService();

    @Autowired @Qualifier("davitOperators") private Lifecycle operators;

    @DynamicPropertySource
    static void service(DynamicPropertyRegistry properties) {
        properties.add("accounts.url", SERVICE::url);
    }

    @AfterAll
    static void stop() {
        SERVICE.close();
    }

    @Test
    void retainsAnAccountAndLetsOnlyItsOwnerImportIt(TestCluster cluster) {
        cluster.apply(login("ours"));
        cluster.apply(login("theirs"));
        var retained = Map.of("davit.io/deletion-policy", "Retain");
        Account first = cluster.awaitReady(cluster.apply(account("shop", "free", "ours", retained)));
        cluster.delete(first);
        cluster.awaitDeleted(first);
        var existing = Map.of("davit.io/external-name", first.getStatus().id());

        Account other = cluster.apply(account("other", "pro", "theirs", existing));
        cluster.awaitReason(other, "NotFound");
        cluster.delete(other);
        cluster.awaitDeleted(other);

        Account imported = cluster.awaitReady(cluster.apply(account("imported", "pro", "ours", existing)));
        assertThat(SERVICE.named("shop")).map(AccountService.Stored::plan).containsExactly("pro");
        cluster.delete(imported);
        cluster.awaitDeleted(imported);
        assertThat(SERVICE.named("shop")).isEmpty();
    }

    /**
     * The sequences of a batch share their restarts. A seed determines the changes and faults, but not the timing of
     * threads.
     */
    @Test
    void neitherDuplicatesNorLeaksInRandomSequences(TestCluster cluster, KubernetesClient client) {
        long first = Long.getLong("davit.sequences.first", 0);
        long end = first + Long.getLong("davit.sequences", 25);
        for (long seed = first; seed < end; seed += BATCH_SIZE) {
            var batch = LongStream.range(seed, Math.min(seed + BATCH_SIZE, end))
                    .mapToObj(each -> new AccountSequence(each, client, SERVICE))
                    .toList();
            run(batch, new SplittableRandom(seed), cluster);
        }
    }

    /** A release that renames {@code id} without declaring it. */
    @Operator @EnableAutoConfiguration static class RenamedRelease {
        @Autowired private AccountClient service;

        @External(keep = true) String number(Account account, ExternalIdentity identity) throws Exception {
            return service.create("login", Resources.name(account), identity.idempotencyKey());
        }
    }

    /** After a bad release is rolled back, each round has one event per account, and loses and restores the key. */
    @Test void survivesRenamesReplacementsRestoresAndALostKey(TestCluster cluster, KubernetesClient client) {
        cluster.apply(login("login"));
        var accounts = LongStream.range(0, Long.getLong("davit.lifecycles", 10))
                .mapToObj(seed -> new AccountLifecycle(seed, cluster, client, SERVICE))
                .toList();
        cluster.awaitIdle();
        var secret = client.resource(client.secrets().inAnyNamespace()
                .withField("metadata.name", "accounts.example.org-state-key").list().getItems().getFirst());

        operators.stop();
        try (var ignored = new SpringApplicationBuilder(RenamedRelease.class, AccountClient.class)
                .web(WebApplicationType.NONE)
                .initializers(context ->
                        context.getBeanFactory().registerSingleton("config", client.getConfiguration()))
                .run("--accounts.url=" + SERVICE.url(), "--davit.operator.namespaces=" + cluster.namespace(),
                        "--davit.operator.state.key-secret=" + Key.of(secret.item()))) {
            for (Account account : cluster.list(Account.class)) {
                client.resource(account).waitUntilCondition(it -> StandardStatus.of(it).conditions().stream()
                        .anyMatch(each -> each.getReason().equals("UnknownMethod")), 30, TimeUnit.SECONDS);
            }
        }
        operators.start();
        cluster.awaitIdle();

        for (int round = 0; round < 3; round++) {
            accounts.forEach(AccountLifecycle::beforeDowntime);
            operators.stop();
            SERVICE.expireKeys();
            accounts.forEach(AccountLifecycle::duringDowntime);
            Secret backup = secret.require();
            secret.delete();
            operators.start();
            cluster.awaitIdle();

            backup.getMetadata().setResourceVersion(null);
            client.resource(backup).create();
            cluster.advance(Duration.ofMinutes(5));
            accounts.forEach(AccountLifecycle::applyRemedy);
            cluster.awaitIdle();
            accounts.forEach(AccountLifecycle::verify);
        }
        accounts.forEach(AccountLifecycle::delete);
    }

    private void run(List<AccountSequence> batch, SplittableRandom random, TestCluster cluster) {
        Secret login = cluster.apply(login("login"));
        for (int step = 0; step < STEPS; step++) {
            boolean restart = random.nextInt(5) < 2;
            int stopAt = random.nextInt(batch.size());
            for (int i = 0; i < batch.size(); i++) {
                batch.get(i).step();
                if (restart && i == stopAt) operators.stop();
            }
            if (restart) operators.start();
            // Otherwise the next changes race with the reconciliations.
            if (random.nextInt(4) > 0) verify(batch, cluster, false);
        }
        batch.forEach(each -> each.inject(AccountService.Fault.NONE));
        cluster.awaitIdle();
        cluster.advance(Duration.ofMinutes(5));
        verify(batch, cluster, true);

        cluster.delete(login);
        batch.forEach(AccountSequence::delete);
        verify(batch, cluster, true);
    }

    private static void verify(List<AccountSequence> batch, TestCluster cluster, boolean recovered) {
        cluster.awaitIdle();
        Map<String, Account> accounts = cluster.list(Account.class).stream()
                .collect(Collectors.toMap(Resources::name, it -> it));
        batch.forEach(each -> each.verify(accounts.get(each.name()), recovered));
    }

    static Account account(String name, String plan, String secret, Map<String, String> annotations) {
        var account = new Account();
        account.getMetadata().setName(name);
        account.getMetadata().setAnnotations(annotations);
        account.setSpec(new Account.Spec(plan, secret));
        return account;
    }

    private static Secret login(String name) {
        return new SecretBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .addToStringData("token", name)
                .build();
    }
}
