package io.davit.apiserver.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.apiserver.request.Query;
import io.davit.apiserver.request.RequestInfo;
import io.davit.await.Await;
import io.davit.registry.request.Caller;
import java.lang.Thread.State;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditShutdownTest {

    private static final AuditPolicy POLICY = AuditPolicy.parse("""
            apiVersion: audit.k8s.io/v1
            kind: Policy
            rules: [{level: Metadata}]
            """);

    @Test
    void logsARequestThatCompletesDuringShutdown(@TempDir Path directory) throws InterruptedException {
        Path log = directory.resolve("audit.log");
        Audit audit = Audit.start(
                new AuditOptions(POLICY, new AuditOptions.Log(log, 0, 0, 0, false), null), Clock.systemUTC());
        RequestInfo info = RequestInfo.of("DELETE", "/api/v1/nodes/a", Query.EMPTY);
        AuditContext request =
                audit.begin(Caller.of("jane"), info, () -> new RequestOrigin("", info.path(), List.of(), ""));

        Thread shutdown = Thread.ofPlatform().start(audit::close);
        Await.atMost(Duration.ofSeconds(10))
                .until(shutdown::getState, Set.of(State.TIMED_WAITING, State.TERMINATED)::contains);
        request.complete(200);
        shutdown.join();

        assertThat(log).content().contains("ResponseComplete");
    }
}
