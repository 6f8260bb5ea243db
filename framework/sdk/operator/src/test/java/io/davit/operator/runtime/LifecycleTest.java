package io.davit.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Cleanup;
import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Now;
import io.davit.operator.Operator;
import io.davit.operator.Progress;
import io.davit.operator.Reported;
import io.davit.operator.Waiting;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.api.ObservedMeta;
import io.davit.operator.runtime.status.StatusWriter;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

/** How an operator handles changes by others, and the deletion of its resources. */
class LifecycleTest {

    @Group("example.com")
    @Version("v1")
    public static class Tool extends CustomResource<Tool.Spec, Tool.Status> implements Namespaced {
        public record Spec(String text) {}

        public record Status(String place) {}
    }

    /** Simulates an external registry. */
    static final Set<String> REGISTERED_TOOL_NAMES = ConcurrentHashMap.newKeySet();

    @Operator(selector = "team=a")
    static class Tools {
        @Desired
        ConfigMap note(Tool tool) {
            return new ConfigMapBuilder()
                    .addToData("text", tool.getSpec().text())
                    .build();
        }

        @Desired(value = "far", anyNamespace = true)
        ConfigMap far(Tool tool) {
            return new ConfigMapBuilder()
                    .withNewMetadata()
                    .withNamespace("kube-public")
                    .endMetadata()
                    .build();
        }

        @External
        String place(Tool tool) {
            if (tool.getSpec().text().equals("refused")) {
                throw new IllegalStateException("the registry is closed");
            }
            REGISTERED_TOOL_NAMES.add(tool.getMetadata().getName());
            return "shelf " + tool.getMetadata().getName();
        }

        @Cleanup
        void remove(Tool tool) {
            REGISTERED_TOOL_NAMES.remove(tool.getMetadata().getName());
        }

        @Reported
        Tool.Status status(Tool tool, String place) {
            return new Tool.Status(place);
        }
    }

    @Group("example.com")
    @Version("v1")
    public static class Badge extends CustomResource<String, Void> implements Namespaced {}

    @Operator
    static class Badges {
        /** Valid for an hour, and renewed when it expires. */
        @Desired
        ConfigMap card(Badge badge, Optional<ConfigMap> card, Now now) {
            return card.filter(it -> !now.reached(Instant.parse(it.getData().get("until"))))
                    .orElseGet(() -> new ConfigMapBuilder()
                            .addToData(
                                    "until", now.instant().plus(VALIDITY_PERIOD).toString())
                            .build());
        }
    }

    /** Reconciles a kind without a status. */
    @Operator(name = "keys", selector = "key=yes")
    static class Keys {
        @Desired
        ConfigMap twin(Secret secret) {
            return new ConfigMap();
        }
    }

    @Group("example.com")
    @Version("v1")
    public static class Voyage extends CustomResource<String, Voyage.Status> implements Namespaced {
        public record Status(int miles, boolean arrived) {}
    }

    /** Signals that let background calls complete. */
    static final Map<String, BlockingQueue<String>> COMPLETION_SIGNALS = new ConcurrentHashMap<>();

    static final Set<String> INTERRUPTED_VOYAGE_NAMES = ConcurrentHashMap.newKeySet();

    @Operator
    static class Voyages {
        @External(keep = true)
        Voyage.Status sail(Voyage voyage, Progress<Voyage.Status> progress) throws InterruptedException {
            progress.report(new Voyage.Status(7, false));
            try {
                String news = completionSignal(voyage.getSpec()).take();
                if (news.equals("storm")) {
                    throw new Waiting("Storm", "the sea is rough");
                }
                return new Voyage.Status(12, true);
            } catch (InterruptedException e) {
                INTERRUPTED_VOYAGE_NAMES.add(voyage.getSpec());
                throw e;
            }
        }

        @Reported
        Voyage.Status status(Voyage voyage, Optional<Voyage.Status> sail) {
            return sail.orElse(new Voyage.Status(0, false));
        }
    }

    @Group("example.com")
    @Version("v1")
    public static class Lookout extends CustomResource<String, Lookout.Status> implements Namespaced {
        public record Status(int ships) {}
    }

    @Operator
    static class Lookouts {
        @External(keep = true, endless = true)
        Lookout.Status watch(Lookout lookout, Progress<Lookout.Status> progress) throws InterruptedException {
            for (int ships = 0; true; ships++) {
                completionSignal(lookout.getSpec()).take();
                progress.report(new Lookout.Status(ships + 1));
            }
        }

        @Reported
        Lookout.Status status(Lookout lookout, Lookout.Status watch) {
            return watch;
        }
    }

    static BlockingQueue<String> completionSignal(String name) {
        return COMPLETION_SIGNALS.computeIfAbsent(name, any -> new LinkedBlockingQueue<>());
    }

    private static Voyage applyVoyage(String name) {
        Voyage voyage = new Voyage();
        voyage.getMetadata().setName(name);
        voyage.getMetadata().setNamespace("default");
        voyage.setSpec(name);
        server.client().resource(voyage).serverSideApply();
        return voyage;
    }

    private static final Duration VALIDITY_PERIOD = Duration.ofHours(1);

    private static TestServer server;
    private static ConfigurableApplicationContext application;

    @BeforeAll
    static void start() {
        server = new TestServer();
        server.installCrds(Tool.class, Badge.class, Voyage.class, Lookout.class);
        application = server.startApplication(
                List.of(Tools.class, Badges.class, Keys.class, Voyages.class, Lookouts.class),
                "davit.operator.retry.initial-interval=100ms");
    }

    @AfterAll
    static void stop() {
        application.close();
        server.close();
    }

    private static Tool newTool(String name, String text, String team) {
        Tool tool = new Tool();
        tool.getMetadata().setName(name);
        tool.getMetadata().setNamespace("default");
        tool.getMetadata().setLabels(Map.of("team", team));
        tool.setSpec(new Tool.Spec(text));
        return tool;
    }

    private static void apply(Tool tool) {
        server.client().resource(tool).serverSideApply();
    }

    private static String readyStatusAndReason(HasMetadata resource) {
        return ((ObservedMeta) resource.getMetadata())
                .conditions().stream()
                        .filter(each -> each.getType().equals("Ready"))
                        .map(each -> each.getStatus() + " " + each.getReason())
                        .findFirst()
                        .orElse("");
    }

    private static void patchConfigMapText(String name, String text) {
        server.client()
                .configMaps()
                .inNamespace("default")
                .withName(name)
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"data\":{\"text\":\"" + text + "\"}}");
    }

    @Test
    void runsCleanupBeforeRemovingTheFinalizer() throws Exception {
        apply(newTool("saw", "sharp", "a"));
        Tool ready = server.awaitObject(
                Tool.class, "saw", each -> readyStatusAndReason(each).equals("True Reconciled"));
        assertThat(ready.getStatus()).isEqualTo(new Tool.Status("shelf saw"));
        assertThat(ready.getMetadata().getFinalizers()).containsExactly("tools.example.com/finalizer");
        assertThat(REGISTERED_TOOL_NAMES).contains("saw");
        assertThat(server.client()
                        .configMaps()
                        .inNamespace("kube-public")
                        .withName("saw-far")
                        .get())
                .isNotNull();

        server.client().resource(ready).delete();

        TestServer.await(
                "the tool is gone", () -> server.client().resource(ready).get() == null);
        assertThat(REGISTERED_TOOL_NAMES).doesNotContain("saw");
        assertThat(server.client()
                        .configMaps()
                        .inNamespace("kube-public")
                        .withName("saw-far")
                        .get())
                .isNull();
    }

    @Test
    void reportsBackgroundProgress() {
        applyVoyage("crete");
        server.awaitObject(Voyage.class, "crete", each -> new Voyage.Status(7, false).equals(each.getStatus()));
        assertThat(application.getBean(Operators.class).isIdle()).isFalse();

        completionSignal("crete").add("storm");
        completionSignal("crete").add("land"); // after the retry

        server.awaitObject(
                Voyage.class,
                "crete",
                each -> new Voyage.Status(12, true).equals(each.getStatus())
                        && readyStatusAndReason(each).equals("True Reconciled"));
    }

    @Test
    void reportsReadyWhileBackgroundCallKeepsRunning() {
        Lookout lookout = new Lookout();
        lookout.getMetadata().setName("rhodes");
        lookout.getMetadata().setNamespace("default");
        lookout.setSpec("rhodes");
        server.client().resource(lookout).serverSideApply();
        server.awaitObject(
                Lookout.class, "rhodes", each -> readyStatusAndReason(each).equals("False Progressing"));

        completionSignal("rhodes").add("ship");
        server.awaitObject(
                Lookout.class, "rhodes", each -> readyStatusAndReason(each).equals("True Reconciled"));
        completionSignal("rhodes").add("another one");

        server.awaitObject(
                Lookout.class,
                "rhodes",
                each -> new Lookout.Status(2).equals(each.getStatus())
                        && readyStatusAndReason(each).equals("True Reconciled"));
        server.client().resource(lookout).delete(); // other tests wait for idle operators
    }

    @Test
    void cancelsBackgroundWorkOnDeletion() throws Exception {
        Voyage malta = applyVoyage("malta");
        server.awaitObject(Voyage.class, "malta", each -> each.getStatus() != null);

        server.client().resource(malta).delete();

        TestServer.await("the ship is back", () -> INTERRUPTED_VOYAGE_NAMES.contains("malta"));
    }

    @Test
    void restartsBackgroundWorkForRecreatedResource() throws Exception {
        Voyage first = applyVoyage("delos");
        TestServer.await("the first ship sails", () -> COMPLETION_SIGNALS.containsKey("delos"));

        server.client().resource(first).delete(); // during a reconcile, so that none sees the deletion
        applyVoyage("delos");

        TestServer.await("the first ship is back", () -> INTERRUPTED_VOYAGE_NAMES.contains("delos"));
        completionSignal("delos").add("land");
        server.awaitObject(Voyage.class, "delos", each -> new Voyage.Status(12, true).equals(each.getStatus()));
    }

    @Test
    void writesNoStatusForADeletedResource() {
        ApiClient api = new ApiClient(server.client(), new KubernetesJson(), Duration.ofSeconds(30));
        StatusWriter<Tool> writer = new StatusWriter<>(api, Kind.of(Tool.class), "test");
        Tool deletedTool = newTool("gone", "lost", "b");
        assertThat(writer.write(deletedTool, new Tool.Status("nowhere"), List.of(), List.of(), Instant.EPOCH)
                        .updated())
                .isEmpty();
    }

    @Test
    void finalizesResourceOutsideTheSelectorOnlyWhenItIsDeleted() throws Exception {
        apply(newTool("file", "rough", "a"));
        server.awaitObject(
                Tool.class, "file", each -> readyStatusAndReason(each).equals("True Reconciled"));

        apply(newTool("file", "rough", "b"));

        Tool left = server.awaitObject(
                Tool.class, "file", each -> readyStatusAndReason(each).equals("False NotManaged"));
        assertThat(REGISTERED_TOOL_NAMES).contains("file");

        server.client().resource(left).delete();

        TestServer.await("it is gone", () -> server.client().resource(left).get() == null);
        assertThat(REGISTERED_TOOL_NAMES).doesNotContain("file");
    }

    @Test
    void revertsDriftInAManagedField() {
        apply(newTool("awl", "pointed", "a"));
        server.awaitObject(
                ConfigMap.class, "awl", map -> "pointed".equals(map.getData().get("text")));

        patchConfigMapText("awl", "blunt");

        server.awaitObject(
                ConfigMap.class, "awl", map -> "pointed".equals(map.getData().get("text")));
    }

    @Test
    void restoresRemovedLabelsWithoutRecreatingDependent() {
        apply(newTool("clamp", "tight", "a"));
        ConfigMap note = server.awaitObject(ConfigMap.class, "clamp", any -> true);

        server.client().resource(note).patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\":{\"labels\":null}}");
        ConfigMap marked = server.awaitObject(
                ConfigMap.class, "clamp", map -> map.getMetadata().getLabels() != null);
        assertThat(marked.getMetadata().getUid()).isEqualTo(note.getMetadata().getUid());

        apply(newTool("clamp", "loose", "a"));
        server.awaitObject(
                ConfigMap.class, "clamp", map -> "loose".equals(map.getData().get("text")));
    }

    @Test
    void stopsWriteLoopAndReportsConflictingFieldManagers() throws Exception {
        apply(newTool("axe", "heavy", "a"));
        server.awaitObject(ConfigMap.class, "axe", any -> true);

        TestServer.await("an Event tells of the fight", () -> {
            patchConfigMapText("axe", "light");
            return eventMessages("axe")
                    .anyMatch(message -> message.contains("both set data.text of ConfigMap default/axe"));
        });
        server.awaitObject(Tool.class, "axe", each -> readyStatusAndReason(each).equals("False WriteLoop"));
    }

    @Test
    void doesNotOverwriteUnmanagedObject() {
        server.client()
                .resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace("default")
                        .withName("hammer")
                        .endMetadata()
                        .addToData("text", "mine")
                        .build())
                .create();

        apply(newTool("hammer", "hard", "a"));

        Tool waiting = server.awaitObject(
                Tool.class, "hammer", each -> readyStatusAndReason(each).equals("False Exists"));
        assertThat(((ObservedMeta) waiting.getMetadata())
                        .conditions()
                        .getFirst()
                        .getMessage())
                .contains("ConfigMap default/hammer already exists and does not belong to Tool hammer");
        assertThat(server.client()
                        .configMaps()
                        .inNamespace("default")
                        .withName("hammer")
                        .get()
                        .getData())
                .containsEntry("text", "mine");

        server.client().configMaps().inNamespace("default").withName("hammer").delete();
        server.awaitObject(
                Tool.class, "hammer", each -> readyStatusAndReason(each).equals("True Reconciled"));
    }

    @Test
    void reportsErrorAsEventForKindWithoutStatus() throws Exception {
        server.client()
                .resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace("default")
                        .withName("key")
                        .endMetadata()
                        .build())
                .create();
        server.client()
                .resource(new SecretBuilder()
                        .withNewMetadata()
                        .withNamespace("default")
                        .withName("key")
                        .addToLabels("key", "yes")
                        .endMetadata()
                        .build())
                .create();

        TestServer.await(
                "an Event names the ConfigMap",
                () -> eventMessages("key")
                        .anyMatch(message -> message.contains(
                                "ConfigMap default/key already exists and does not belong to Secret key")));
    }

    private static Stream<String> eventMessages(String objectName) {
        return server.client().v1().events().inNamespace("default").list().getItems().stream()
                .filter(event -> event.getInvolvedObject().getName().equals(objectName))
                .map(Event::getMessage);
    }

    @Test
    void reportsAndRetriesAnExternalFailure() {
        apply(newTool("vice", "refused", "a"));
        Tool failing = server.awaitObject(
                Tool.class, "vice", each -> readyStatusAndReason(each).equals("False Failed"));
        assertThat(((ObservedMeta) failing.getMetadata())
                        .conditions()
                        .getFirst()
                        .getMessage())
                .isEqualTo("place: IllegalStateException: the registry is closed");
        server.awaitObject(ConfigMap.class, "vice", any -> true);

        apply(newTool("vice", "accepted", "a"));
        server.awaitObject(
                Tool.class, "vice", each -> readyStatusAndReason(each).equals("True Reconciled"));
    }

    @Test
    void requeuesWhenRenewalIsDue() throws Exception {
        Badge badge = new Badge();
        badge.getMetadata().setName("badge");
        badge.getMetadata().setNamespace("default");
        server.client().resource(badge).create();
        ConfigMap first = server.awaitObject(ConfigMap.class, "badge", any -> true);
        Operators operators = application.getBean(Operators.class);
        TestServer.await("quiet", operators::isIdle);

        operators.advanceClock(VALIDITY_PERIOD);

        server.awaitObject(ConfigMap.class, "badge", card -> !card.getData().equals(first.getData()));
    }

    @Test
    void resumesReconcilingAfterApiServerRestart() {
        apply(newTool("plane", "flat", "a"));
        server.awaitObject(
                Tool.class, "plane", each -> readyStatusAndReason(each).equals("True Reconciled"));

        server.restart();
        try {
            apply(newTool("plane", "curved", "a"));
        } catch (KubernetesClientException connectionWasLost) {
            apply(newTool("plane", "curved", "a"));
        }

        server.awaitObject(
                ConfigMap.class, "plane", map -> "curved".equals(map.getData().get("text")));
    }
}
