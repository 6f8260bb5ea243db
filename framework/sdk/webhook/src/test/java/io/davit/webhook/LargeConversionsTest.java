package io.davit.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.FieldConversion;
import io.davit.operator.ListKeys;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** Resources whose preserved values exceed the limit for annotations, with field managers in both versions. */
@Tag("slow")
class LargeConversionsTest {

    private static ApiServer server;
    private static KubernetesClient client;
    private static ConfigurableApplicationContext application;

    record OldHost(String name, @Nullable Integer ttl) {}

    record Host(String name) {}

    @Group("example.org")
    @Version("v1")
    @Kind("Zone")
    public static class OldZone extends CustomResource<OldZone.Spec, Void> implements Namespaced {
        private static final long serialVersionUID = 1;

        public record Spec(
                @ListKeys("name") List<OldHost> hosts,
                @Nullable String text,
                @Nullable String owner,
                @Nullable String shared) {}
    }

    @Group("example.org")
    @Version(value = "v2", storage = false)
    @Kind("Zone")
    public static class Zone extends CustomResource<Zone.Spec, Void> implements Namespaced {
        private static final long serialVersionUID = 1;

        public record Spec(
                @ListKeys("name") List<Host> hosts,
                @Nullable String shared) {}
    }

    static class Versions {
        @Bean
        FieldConversion<OldZone, Zone> versions() {
            return FieldConversion.between(OldZone.class, Zone.class);
        }
    }

    @BeforeAll
    static void start() {
        server = new ApiServer();
        client = server.client();
        server.installCrds(OldZone.class, Zone.class);
        application = GeneratedInstallation.of(server, Versions.class).start();
    }

    @AfterAll
    static void stop() {
        application.close();
        server.close();
    }

    @Test
    void anApplyRemovesOnlyWhatItOmitsFromALongList() {
        apply("hosts", hosts(700), null, "team");
        editInNewVersion("hosts");
        assertThat(stored("hosts")).isEqualTo(new OldZone.Spec(hosts(700), null, "team", "x"));

        apply("hosts", hosts(690), null, null);
        assertThat(stored("hosts")).isEqualTo(new OldZone.Spec(hosts(690), null, null, "x"));

        apply("hosts", hosts(3), null, null);
        assertThat(stored("hosts")).isEqualTo(new OldZone.Spec(hosts(3), null, null, "x"));
    }

    @Test
    void aValueThatCannotBeCompressedSurvivesAnEditAndCanBeRemoved() {
        String text = randomText(1, 180_000);
        apply("text", hosts(1), text, "team");
        editInNewVersion("text");
        assertThat(stored("text")).isEqualTo(new OldZone.Spec(hosts(1), text, "team", "x"));
        assertThat(client.resources(Zone.class).list().getItems()).isNotEmpty();

        apply("text", hosts(1), null, "team");

        assertThat(stored("text")).isEqualTo(new OldZone.Spec(hosts(1), null, "team", "x"));
    }

    @Test
    void rejectsAnApplyThatWouldLoseAValue() {
        String smaller = randomText(1, 100_000);
        String larger = randomText(2, 110_000);
        apply("two", hosts(1), smaller, larger);
        editInNewVersion("two");

        assertThatThrownBy(() -> apply("two", hosts(1), null, larger))
                .hasMessageContaining("server-side apply would lose");

        assertThat(stored("two")).isEqualTo(new OldZone.Spec(hosts(1), smaller, larger, "x"));
        client.resources(Zone.class).withName("two").delete();
        assertThat(client.resources(OldZone.class).withName("two").get()).isNull();
    }

    @Test
    void aDryRunShowsNoDifferenceIfManagersApplyInDifferentVersions() {
        apply("drift", hosts(2), "text", null);
        Zone zone = new Zone();
        zone.setMetadata(new ObjectMetaBuilder().withName("drift").build());
        zone.setSpec(new Zone.Spec(List.of(new Host("new")), "x"));
        client.resource(zone).fieldManager("new").serverSideApply();

        Zone dryRun = client.resource(zone).dryRun().fieldManager("new").serverSideApply();

        ObjectMeta live = client.resource(zone).require().getMetadata();
        assertThat(dryRun.getMetadata().getAnnotations()).isNotEmpty().isEqualTo(live.getAnnotations());
        assertThat(dryRun.getMetadata().getLabels()).isEmpty();
    }

    @Test
    void aDamagedPackFailsNoList() {
        apply("damaged", hosts(1), null, null);
        client.resources(OldZone.class).withName("damaged").patch(PatchContext.of(PatchType.JSON_MERGE), """
                {"metadata": {"managedFields": [{}], "labels": {"conversion.davit.io/packed-1": "5"}}}""");

        assertThat(client.resources(Zone.class).list().getItems())
                .anyMatch(each -> each.getMetadata().getName().equals("damaged"));
    }

    @Test
    void aDamagedPackCanBeRemoved() {
        apply("repaired", hosts(1), null, null);
        editInNewVersion("repaired");

        for (String value : List.of("\"5\"", "null")) {
            client.resources(OldZone.class)
                    .withName("repaired")
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            "{\"metadata\": {\"labels\": {\"conversion.davit.io/packed-1\": %s}}}".formatted(value));
        }

        assertThat(stored("repaired")).isEqualTo(new OldZone.Spec(hosts(1), null, null, "x"));
    }

    private static void apply(String name, List<OldHost> hosts, @Nullable String text, @Nullable String owner) {
        OldZone zone = new OldZone();
        zone.setMetadata(new ObjectMetaBuilder().withName(name).build());
        zone.setSpec(new OldZone.Spec(hosts, text, owner, null));
        client.resource(zone).fieldManager("old").serverSideApply();
    }

    private static void editInNewVersion(String name) {
        client.resources(Zone.class)
                .withName(name)
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"shared\": \"x\"}}");
    }

    private static OldZone.Spec stored(String name) {
        OldZone zone = client.resources(OldZone.class).withName(name).require();
        assertThat(zone.getMetadata().getLabels()).isEmpty();
        assertThat(zone.getMetadata().getAnnotations()).isEmpty();
        return zone.getSpec();
    }

    private static List<OldHost> hosts(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new OldHost("h".repeat(250) + i, i))
                .toList();
    }

    private static String randomText(int seed, int bytes) {
        byte[] random = new byte[bytes];
        new Random(seed).nextBytes(random);
        return Base64.getEncoder().encodeToString(random);
    }
}
