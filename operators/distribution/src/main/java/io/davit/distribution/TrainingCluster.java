package io.davit.distribution;

import io.davit.image.ImageBuildException;
import io.davit.image.Jvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/** A local cluster that the operators' training runs share, so that they contact no other. It starts on first use. */
final class TrainingCluster implements AutoCloseable {

    private final Path davitJar;
    private final Path kubeconfig;
    private volatile @Nullable Process server;

    TrainingCluster(Path davitJar, Path directory) {
        this.davitJar = davitJar;
        this.kubeconfig = directory.resolve("kubeconfig");
    }

    synchronized Path kubeconfig() throws IOException {
        if (server == null) {
            server = Jvm.current()
                    .command(
                            "-jar",
                            davitJar.toString(),
                            "up",
                            "--in-memory",
                            "--port=0",
                            "--nodes=0",
                            "--backup-dir=none",
                            "--controllers=namespace-controller",
                            "--kubeconfig=" + kubeconfig)
                    .start();
            awaitReady(server.inputReader());
        }
        return kubeconfig;
    }

    private static void awaitReady(BufferedReader output) throws IOException {
        StringBuilder log = new StringBuilder();
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith("export KUBECONFIG")) {
                // A full pipe would block the server.
                Thread.ofPlatform().daemon().start(new FutureTask<>(() -> output.transferTo(Writer.nullWriter())));
                return;
            }
            log.append('\n').append(line);
        }
        throw new ImageBuildException("the cluster for the training runs did not start:" + log);
    }

    @Override
    public void close() {
        if (server != null) {
            server.destroyForcibly().onExit().join();
        }
    }
}
