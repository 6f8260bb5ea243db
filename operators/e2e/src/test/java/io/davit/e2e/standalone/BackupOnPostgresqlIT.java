package io.davit.e2e.standalone;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Checkout;
import io.davit.e2e.Guide;
import io.davit.e2e.RunningCommand;
import io.davit.e2e.Terminal;
import io.davit.storage.postgresql.LocalPostgresql;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A standalone application on PostgreSQL follows the guide's first backup examples, and loses its database and disk. */
@Tag("e2e")
class BackupOnPostgresqlIT {

    /** The application's own client, for the cluster of its workloads. Nothing listens at its address. */
    private static final String OWN_CLIENTS = """
            import io.davit.operator.client.ClusterClient;
            import io.fabric8.kubernetes.client.*;
            import org.springframework.context.annotation.*;

            @Configuration
            class Workloads {
                @Bean KubernetesClient workloadClient() {
                    return new KubernetesClientBuilder().withConfig(new ConfigBuilder(Config.empty()).withMasterUrl("https://127.0.0.1:%d").build()).build();
                }

                @Bean ClusterClient workloadApi(KubernetesClient client) {
                    return ClusterClient.of(client);
                }
            }
            """;

    @TempDir
    Path temp;

    private final int s3Port = ShopProcess.freePort();
    private final String endpoint = "http://127.0.0.1:" + s3Port;

    @Test
    void getsItsObjectsBackFromTheBucketAndTheKey() throws Exception {
        Path jar = buildShop();
        Path savedKey = temp.resolve("saved.key");
        try (RunningCommand _ = startS3()) {
            try (LocalPostgresql database = LocalPostgresql.start();
                    ShopProcess shop = start(jar, "lost", database)) {
                shop.terminal().run("kubectl create namespace shop");
                shop.terminal().run("kubectl create secret generic password -n shop --from-literal=value=opensesame");
                shop.apply(
                        "apiVersion: example.com/v1\nkind: Database\nmetadata: {name: orders, namespace: shop}\nspec: {gigabytes: 7}");
                shop.awaitReady("-n shop database/orders");

                backUp(shop);

                Files.copy(shop.terminal().directory().resolve("backup.key"), savedKey);
                shop.kill();
            }
            Checkout.newTerminal().run("rm -r " + quote(temp.resolve("lost")));

            try (LocalPostgresql database = LocalPostgresql.start();
                    ShopProcess shop = start(jar, "new", database)) {
                Terminal terminal = shop.terminal();
                assertThat(terminal.run("kubectl get namespaces -o name")).doesNotContain("shop");
                Files.copy(savedKey, terminal.directory().resolve("backup.key"));

                terminal.run("export AWS_ACCESS_KEY_ID=ID");
                terminal.run("export AWS_SECRET_ACCESS_KEY=SECRET");
                assertThat(run(shop, Guide.readPage("embed.md").commandContaining("backup recover")))
                        .contains("The recovery is complete");

                shop.awaitReady("-n shop database/orders");
                assertThat(terminal.run("kubectl get -n shop database/orders -o jsonpath={.spec.gigabytes}"))
                        .isEqualTo("7");
                assertThat(terminal.run("kubectl get -n shop secret/password -o jsonpath={.data.value} | base64 -d"))
                        .isEqualTo("opensesame");
                assertThat(terminal.run(
                                "kubectl get -n shop configmap/orders -o jsonpath={.metadata.ownerReferences[0].uid}"))
                        .isEqualTo(terminal.run("kubectl get -n shop database/orders -o jsonpath={.metadata.uid}"));

                backUp(shop);
                assertThat(shop.log()).doesNotContain(" ERROR ");
            }
        }
    }

    private Path buildShop() throws Exception {
        ShopProject project = ShopProject.create(temp);
        project.addDependency("io.davit", "davit-storage-postgresql");
        project.addDependency("io.davit", "davit-backup");
        project.addClass("Workloads", OWN_CLIENTS.formatted(ShopProcess.freePort()));
        return project.build("shop", "-DskipTests");
    }

    private RunningCommand startS3() throws Exception {
        Path buckets = temp.resolve("buckets");
        Files.createDirectories(buckets.resolve("backups"));
        return Checkout.newTerminal()
                .start("ROOT_ACCESS_KEY=ID ROOT_SECRET_KEY=SECRET exec versitygw --port 127.0.0.1:%d --quiet posix %s"
                        .formatted(s3Port, quote(buckets)));
    }

    private ShopProcess start(Path jar, String directory, LocalPostgresql database) throws Exception {
        ShopProcess shop = new ShopProcess(
                temp.resolve(directory),
                "--davit.server.postgresql.enabled=true --davit.server.postgresql.passphrase=the-passphrase-of-%s --davit.server.kubeconfig=data/kubeconfig --spring.datasource.url=%s"
                        .formatted(directory, quote(database.url())));
        shop.terminal().run("export AWS_EC2_METADATA_DISABLED=true");
        shop.start(jar);
        return shop;
    }

    private void backUp(ShopProcess shop) throws Exception {
        for (String heading : new String[] {"Encryption keys", "Create a location", "Schedule a Backup"}) {
            for (Guide.CodeBlock block :
                    Guide.readPage("backup.md").section(heading).blocks()) {
                if (block.language().equals("yaml")) {
                    shop.apply(block.markdown().replace("https://s3.example.com", endpoint));
                } else {
                    for (String command : block.markdown().lines().toList()) {
                        if (!command.contains("create rolebinding")) { // for PVCs, which the application does not serve
                            run(shop, command);
                        }
                    }
                }
            }
        }
    }

    private String run(ShopProcess shop, String command) throws Exception {
        return shop.terminal()
                .run(command.replace("./davit", Checkout.DAVIT_COMMAND).replace("https://s3.example.com", endpoint)
                        + " || { tail -n 50 log; false; }");
    }
}
