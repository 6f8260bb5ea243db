package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.RunningCommand;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Debian package runs pods with the command and the defaults of {@code davit-node.service}. A shell stands in for systemd. */
@Tag("e2e")
class DebianNodeIT {

    @Test
    void nodeSystemdUnitRunsPod(@TempDir Path temp) throws Exception {
        Node node = new Node(temp);
        try (AutoCloseable _ = node::stop) {
            node.startWithoutControlPlane(System.getProperty("kubernetes.newest"));
            node.run("""
                    dpkg-deb --extract operators/distribution/target/dist/davit_*.deb %1$s/root
                    cd %1$s; rm containerd/cni/*
                    mkdir -p /run/containerd /var/lib/davit-node
                    ln -s "$PWD/containerd/containerd.sock" /run/containerd/
                    mount -t tmpfs -o mode=700 tmpfs /var/lib/davit-node # the machine's disk may be under pressure
                    ln -s /var/lib/davit-node/kubeconfig "$KUBECONFIG"
                    """.formatted(quote(temp)));
            try (RunningCommand service = node.spawn("""
                    cd %s/root; unit=lib/systemd/system/davit-node.service
                    unset KUBECONFIG; set -a; DAVIT_HOME=$PWD/usr/lib/davit
                    . ".$(sed -n 's/^EnvironmentFile=//p' $unit)"
                    eval "exec .$(sed -n 's/^ExecStart=//p' $unit)"
                    """.formatted(quote(temp)))) {
                service.awaitLine("Node node is ready");
                node.apply("""
                        {apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: c, image: 'busybox:1.37',
                         command: [httpd, -f, -h, /etc], readinessProbe: {httpGet: {port: 80, path: /hosts}, periodSeconds: 2}}]}}
                        """);
                node.awaitCondition("pod/web", "Ready");
                assertThat(node.run("kubectl exec web -- nslookup -type=a kubernetes.default.svc.cluster.local"))
                        .contains("Name:");
            }
        }
    }
}
