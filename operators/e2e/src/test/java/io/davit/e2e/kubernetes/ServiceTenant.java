package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Checkout;
import io.davit.e2e.RunningCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * A user with the role {@code edit} who keeps creating Databases through a release's Service, and repeats no request. One client
 * opens a connection for each write. The other one keeps client-go's HTTP/2 connection, as a controller does.
 */
final class ServiceTenant {

    private static final String WRITER = """
            cd %s
            write() {
              client=$1 n=0
              shift
              until [ -e stop ] || [ $n = 2000 ]; do
                n=$((n + 1)) name=$phase-$client-$n
                if output=$(printf '{"apiVersion": "example.com/v1", "kind": "Database", "metadata": {"name": "%%s"}, "spec": {"gigabytes": 7}}' $name | "$@" 2>&1); then
                  echo "stored $name" >>writes
                else
                  echo "failed $name" $output >>writes
                fi
                sleep 0.3
              done
            }
            phase=%s path=/apis/example.com/v1/namespaces/red/databases
            kubectl --kubeconfig jane.kubeconfig proxy --port 8001 &
            proxy=$!
            trap 'kill $proxy' EXIT
            until curl -sf http://127.0.0.1:8001/version; do sleep 0.2; done
            write new kubectl --kubeconfig jane.kubeconfig --request-timeout 30s create --raw $path -f - &
            writer=$!
            write kept curl -sS --fail-with-body --max-time 30 -H 'Content-Type: application/json' -d @- http://127.0.0.1:8001$path
            wait $writer
            """;

    /** Something that happens to the release. */
    interface Event {
        void run() throws Exception;
    }

    private final StandaloneRelease release;
    private final Set<String> acknowledged = new TreeSet<>();

    private ServiceTenant(StandaloneRelease release) {
        this.release = release;
    }

    static ServiceTenant create(StandaloneRelease release) throws IOException, InterruptedException {
        release.kubectl("create namespace red");
        release.run(
                Checkout.DAVIT_COMMAND + " kubeconfig --kubeconfig admin.kubeconfig --user jane --role edit -n red");
        release.pointAtService("jane.kubeconfig");
        return new ServiceTenant(release);
    }

    /** Writes from before an event until after it, and returns the writes that failed. */
    List<String> writeDuring(String phase, Event event) throws Exception {
        release.run("rm -f stop; : >writes");
        try (RunningCommand writer = release.node().spawn(WRITER.formatted(quote(release.directory()), phase))) {
            try {
                awaitWritesAfter(0);
                event.run();
                awaitWritesAfter(writes().size());
            } finally {
                release.run("touch stop");
            }
            writer.awaitExit(1, TimeUnit.MINUTES);
        }
        List<String> failures = new ArrayList<>();
        for (String line : writes()) {
            if (line.startsWith("stored ")) {
                acknowledged.add(line.substring("stored ".length()));
            } else {
                failures.add(line);
            }
        }
        System.out.printf("%s: %d of %d writes failed%n", phase, failures.size(), writes().size());
        return failures;
    }

    private void awaitWritesAfter(int count) {
        Node.eventually(() -> assertThat(writes().stream().skip(count))
                .anyMatch(line -> line.matches("stored .*-new-\\d+"))
                .anyMatch(line -> line.matches("stored .*-kept-\\d+")));
    }

    private List<String> writes() throws IOException {
        return Files.readAllLines(release.directory().resolve("writes"));
    }

    /** Waits until each acknowledged Database is served with its size, and is ready. */
    void assertNothingIsLost() {
        Node.eventually(() -> assertThat(release.kubectl("""
                        get databases.v1.example.com -n red -o \
                        'jsonpath={range .items[*]}{.metadata.name} {.spec.gigabytes} {.status.conditions[?(@.type=="Ready")].status}{"\\n"}{end}'
                        """).lines())
                .containsAll(acknowledged.stream().map(name -> name + " 7 True").toList()));
    }
}
