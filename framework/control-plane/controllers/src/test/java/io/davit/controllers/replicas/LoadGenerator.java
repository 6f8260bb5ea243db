package io.davit.controllers.replicas;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;

/** Makes, changes and deletes lamps until it is stopped. */
final class LoadGenerator {

    private static final int NAME_COUNT = 40;
    private static final long INTERVAL_MILLIS = 50;

    private final KubernetesClient client;
    private final Random random = new Random(4);
    private final Map<String, String> colorsByLampName = new ConcurrentHashMap<>();
    private final Thread thread = Thread.ofPlatform().name("traffic").unstarted(this::run);
    private volatile boolean stopped;

    LoadGenerator(KubernetesClient client) {
        this.client = client;
    }

    void start() {
        thread.start();
    }

    /** Returns the colours of the lamps that are left. */
    Map<String, String> stop() throws InterruptedException {
        stopped = true;
        thread.join();
        return colorsByLampName;
    }

    private void run() {
        for (int i = 0; !stopped; i++) {
            Lamp lamp = new Lamp();
            lamp.getMetadata().setNamespace("default");
            lamp.getMetadata().setName("lamp-" + random.nextInt(NAME_COUNT));
            if (random.nextInt(5) == 0) {
                client.resource(lamp).delete();
                colorsByLampName.remove(lamp.getMetadata().getName());
            } else {
                lamp.setSpec(new Lamp.Spec("colour-" + i));
                client.resource(lamp).serverSideApply();
                colorsByLampName.put(
                        lamp.getMetadata().getName(), lamp.getSpec().colour());
            }
            pause();
        }
    }

    private static void pause() {
        try {
            Thread.sleep(INTERVAL_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
