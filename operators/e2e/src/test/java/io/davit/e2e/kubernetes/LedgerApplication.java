package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A Helm release in the namespace {@code ledger}: a StatefulSet whose volume has every kind of file. */
record LedgerApplication(Node node, Path volume) {

    private static final String CHART_PATH = "operators/e2e/src/test/charts/ledger";

    /** With an empty PersistentVolume for its PVC. */
    static LedgerApplication provision(Node node, String volumeName) throws IOException, InterruptedException {
        return new LedgerApplication(node, node.provisionVolume(volumeName));
    }

    void install() throws IOException, InterruptedException {
        node.run("helm install ledger %s --namespace ledger --create-namespace".formatted(CHART_PATH));
        awaitReady();
        runInVolume("""
                mkdir -m 2750 accounts
                mkdir -m 1777 empty
                head -c 3000000 /dev/urandom >accounts/journal
                chmod 640 accounts/journal
                chown -R 1000700000:1000700001 accounts
                setfattr -n user.checksum -v 0x00ff10 accounts/journal
                ln accounts/journal journal
                ln -s accounts/journal current
                ln -s /no/such/file dangling
                truncate -s 100M sparse
                echo end >>sparse
                echo 1 >'ünïcode and spaces'
                echo 2 >"$(printf %0200d 0)"
                install -m 4755 /dev/null setuid
                touch -d 2001-02-03T04:05:06Z setuid
                mkfifo pipe
                """);
    }

    void upgrade(String values) throws IOException, InterruptedException {
        node.run("helm upgrade ledger %s --namespace ledger --set %s".formatted(CHART_PATH, values));
    }

    void awaitReady() throws IOException, InterruptedException {
        node.run("kubectl --namespace ledger rollout status statefulset/ledger --timeout 3m");
    }

    /** The ID that the application found in its volume when it started, or else generated. */
    String readInstanceId() throws IOException, InterruptedException {
        return node.run("kubectl --namespace ledger logs ledger-0");
    }

    /** Each file's type, mode, owner, link count, link target, checksum, modification time and extended attributes, and which files are sparse. */
    List<String> describeFiles() throws IOException, InterruptedException {
        return runInVolume("""
                find . -printf '%p %y %m %U:%G links=%n %l\\n'
                find . -type f -printf '%p modified %Ts\\n' -exec sha256sum {} +
                find . -type f -size +1M -printf '%p %S\\n' | awk '$2 < 0.5 { print $1, "is sparse" }'
                getfattr --recursive --physical --no-dereference --dump --encoding hex . | paste -s | sed 's/# file/\\n/g'
                """).lines().sorted().toList();
    }

    /** The objects by kind and name, without what each cluster assigns. */
    Map<String, JsonNode> normalizedObjects() throws IOException, InterruptedException {
        Map<String, JsonNode> objects = new TreeMap<>();
        for (JsonNode object : node.get("--namespace ledger statefulsets,services,configmaps,secrets,serviceaccounts")
                .path("items")) {
            ((ObjectNode) object).remove("status");
            object.withObject("/metadata").remove(List.of("uid", "resourceVersion", "creationTimestamp", "generation"));
            if (object.at("/spec/type").asString("").equals("NodePort")) {
                object.withObject("/spec").remove(List.of("clusterIP", "clusterIPs"));
            }
            objects.put(
                    object.path("kind").asString() + "/"
                            + object.at("/metadata/name").asString(),
                    object);
        }
        objects.remove("ConfigMap/kube-root-ca.crt");
        return objects;
    }

    private String runInVolume(String script) throws IOException, InterruptedException {
        return node.run("cd " + quote(volume) + "\n" + script);
    }
}
