package io.davit.standalone.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.model.json.Json;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class InstallerTest {

    private static final String BINDINGS = "/registry/validatingadmissionpolicybindings/";

    @Test
    void deletesWhatOnlyAnEarlierReleaseHad() throws InterruptedException {
        Keyring keyring = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
        try (Store store = MemoryStore.create();
                DavitServer server = DavitServer.start(DavitServerOptions.of(store, keyring))) {
            install(server, "1.0.0", "kept", "obsolete");
            assertThat(store.get(BINDINGS + "obsolete")).isPresent();

            install(server, "2.0.0", "kept");

            assertThat(store.get(BINDINGS + "obsolete")).isEmpty();
            assertThat(store.get(BINDINGS + "kept")).isPresent();
        }
    }

    private static void install(DavitServer server, String version, String... bindings) throws InterruptedException {
        List<ObjectNode> objects =
                Stream.of(bindings).map(InstallerTest::binding).toList();
        Installer installer = new Installer(server.registry(), Release.of(version, objects), objects);
        server.registry().catchUp();
        installer.install(installer.record(), null);
    }

    private static ObjectNode binding(String name) {
        return Json.parseObject("""
                {"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingAdmissionPolicyBinding",
                 "metadata": {"name": "%s"}, "spec": {"policyName": "limits", "validationActions": ["Warn"]}}
                """.formatted(name).getBytes(UTF_8));
    }
}
