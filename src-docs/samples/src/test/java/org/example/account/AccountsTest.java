package org.example.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Resources;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.Lifecycle;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestPropertySource;

/** Without a shutdown timeout, a restart abandons the running calls and writes, as a crash does. */
@OperatorTest(Accounts.class)
@TestPropertySource(properties = {"davit.operator.shutdown-timeout=0s", "davit.operator.retry.initial-interval=5m", "logging.level.io.davit.operator=error"})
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
        Account first = cluster.awaitReady(cluster.apply(account("shop", "free", "ours", Map.of("davit.io/deletion-policy", "Retain"))));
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

    /** The sequences of a batch share their restarts. A seed determines the changes and faults, but not the timing of threads. */
    @Test
    void neitherDuplicatesNorLeaksInRandomSequences(TestCluster cluster, KubernetesClient client) {
        long first = Long.getLong("davit.sequences.first", 0);
        long end = first + Long.getLong("davit.sequences", 25);
        for (long seed = first; seed < end; seed += BATCH_SIZE) {
            var batch = LongStream.range(seed, Math.min(seed + BATCH_SIZE, end)).mapToObj(each -> new AccountSequence(each, client, SERVICE)).toList();
            run(batch, new SplittableRandom(seed), cluster);
        }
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
        Map<String, Account> accounts = cluster.list(Account.class).stream().collect(Collectors.toMap(Resources::name, it -> it));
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
        return new SecretBuilder().withNewMetadata().withName(name).endMetadata().addToStringData("token", name).build();
    }
}
