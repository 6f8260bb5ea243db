package io.davit.backup;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.security.StaticToken;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.BackupLocation;
import io.davit.crds.backup.BackupRun;
import io.davit.crds.backup.BackupRunDeletion;
import io.davit.crds.backup.Restore;
import io.davit.crds.backup.StoredRun;
import io.davit.generator.crd.CrdGenerator;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.registry.request.Caller;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** An API server with the kinds of backups, and some users: a token is a name. */
public final class TestServer implements AutoCloseable {

    private static final String ADMIN_USER = "admin";

    private final Store store;
    private final DavitServer server;
    private final KubernetesClient adminClient;

    public TestServer(String... users) {
        this(MemoryStore.create(), users);
    }

    /** @param store is closed with the server */
    public TestServer(Store store, String... users) {
        this.store = store;
        Keyring keyring = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
        List<StaticToken> tokens = Stream.concat(
                        Stream.of(new StaticToken(ADMIN_USER, Caller.of(ADMIN_USER, "system:masters"))),
                        Stream.of(users).map(name -> new StaticToken(name, Caller.of(name, "system:authenticated"))))
                .toList();
        server = DavitServer.start(DavitServerOptions.of(store, keyring).withTokens(tokens));
        adminClient = client(ADMIN_USER);
        CrdGenerator.of(List.of(
                        Backup.class,
                        BackupRun.class,
                        BackupLocation.class,
                        Restore.class,
                        StoredRun.class,
                        BackupRunDeletion.class))
                .forEach(crd -> {
                    adminClient.resource(crd).serverSideApply();
                    adminClient
                            .resource(crd)
                            .waitUntilCondition(
                                    each -> each.getStatus() != null
                                            && each.getStatus().getConditions().stream()
                                                    .anyMatch(is -> is.getType().equals("Established")
                                                            && is.getStatus().equals("True")),
                                    10,
                                    TimeUnit.SECONDS);
                });
    }

    public Config config(String user) {
        return new ConfigBuilder(Config.empty())
                .withMasterUrl(server.url().toString())
                .withTrustCerts(true)
                .withOauthToken(user)
                .withNamespace("default")
                .build();
    }

    public KubernetesClient client(String user) {
        return new KubernetesClientBuilder()
                .withConfig(config(user))
                .withKubernetesSerialization(new KubernetesJson().serialization())
                .build();
    }

    public KubernetesClient adminClient() {
        return adminClient;
    }

    public void create(KubernetesClient client, String yaml) {
        client.load(new ByteArrayInputStream(yaml.getBytes(StandardCharsets.UTF_8)))
                .create();
    }

    @Override
    public void close() {
        adminClient.close();
        server.close();
        store.close();
    }
}
