package io.davit.e2e.versions;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What a client applies, and must read back in the same version. */
record CronJobManifest(String name, String version, Map<String, Object> spec) {
    private static final Map<String, Object> JOB_TEMPLATE = Map.of(
            "spec",
            Map.of(
                    "template",
                    Map.of(
                            "spec",
                            Map.of(
                                    "restartPolicy",
                                    "Never",
                                    "containers",
                                    List.of(Map.of(
                                            "name",
                                            "run",
                                            "image",
                                            "busybox",
                                            "args",
                                            List.of(),
                                            "resources",
                                            Map.of("limits", Map.of("cpu", 1, "memory", "0.5Gi"))))))));

    /** Each optional field is left out half of the time, so that a series of manifests also removes fields. */
    static CronJobManifest random(String name, String version, Random random) {
        String minute = Integer.toString(random.nextInt(60));
        Map<String, Object> spec = new TreeMap<>(
                Map.of(delayField(version), random.nextInt(10, 999), "failedJobsHistoryLimit", random.nextInt(9)));
        if (version.equals("v2")) {
            spec.put("description", "Größe " + random.nextInt(9));
            spec.put(
                    "contacts",
                    Stream.of("a", "b", "c")
                            .filter(team -> random.nextBoolean())
                            .map(team -> random.nextBoolean()
                                    ? Map.of("team", team)
                                    : Map.of("team", team, "address", "urn:" + random.nextInt(9)))
                            .toList());
            spec.remove("contacts", List.of());
        }
        spec.keySet().removeIf(field -> random.nextBoolean());
        spec.put(
                "schedule",
                version.equals("v1")
                        ? minute + " ".repeat(random.nextInt(1, 3)) + "04 * * *"
                        : Map.of("minute", minute, "hour", "04", "dayOfMonth", "*", "month", "*", "dayOfWeek", "*"));
        spec.putAll(Map.of("suspend", true, "jobTemplate", JOB_TEMPLATE));
        return new CronJobManifest(name, version, spec);
    }

    static String delayField(String version) {
        return version.equals("v1") ? "startingDeadlineSeconds" : "maxDelaySeconds";
    }

    CronJobManifest with(String field, Object value) {
        Map<String, Object> changed = new TreeMap<>(spec);
        changed.put(field, value);
        return new CronJobManifest(name, version, changed);
    }

    Map<String, Object> specWithDefaults() {
        Map<String, Object> all = new TreeMap<>(Map.of(
                delayField(version),
                3600,
                "concurrencyPolicy",
                "Allow",
                "successfulJobsHistoryLimit",
                3,
                "failedJobsHistoryLimit",
                1));
        all.putAll(spec);
        return all;
    }
}
