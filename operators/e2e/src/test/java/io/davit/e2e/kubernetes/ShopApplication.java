package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;

import java.io.IOException;

/** The application that the guide backs up: the namespace {@code shop}, with a Deployment that mounts the PVC {@code uploads}. */
record ShopApplication(Node node) {

    private static final String MANIFESTS = """
            {apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {example.com/sidecar: enabled}}}
            ---
            {apiVersion: v1, kind: Secret, metadata: {name: login, namespace: shop}, stringData: {password: example}}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: web, namespace: shop}
            spec: {selector: {app: web}, ports: [{port: 80}]}
            ---
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: uploads, namespace: shop}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web, namespace: shop}
            spec:
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec:
                  terminationGracePeriodSeconds: 0
                  topologySpreadConstraints:
                  - maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
                    labelSelector: {matchLabels: {app: web}}
                    matchLabelKeys: [pod-template-hash]
                  volumes: [{name: uploads, persistentVolumeClaim: {claimName: uploads}}]
                  containers:
                  - name: web
                    image: nginx:1.29
                    env: [{name: PASSWORD, valueFrom: {secretKeyRef: {name: login, key: password}}}]
                    volumeMounts: [{name: uploads, mountPath: /uploads}]
            """;

    /** Deploys it, and fills its volume with data that does not compress. */
    void deploy(int megabytes) throws IOException, InterruptedException {
        node.provisionVolume("uploads-1");
        node.apply(MANIFESTS);
        exec("mkdir /uploads/photos && echo hello >/uploads/note && head -c %d /dev/urandom >/uploads/photos/raw"
                .formatted(megabytes * 1_000_000L));
    }

    /** The password and the files' checksums, as its pod sees them. */
    String readPasswordAndChecksums() throws IOException, InterruptedException {
        return exec("echo $PASSWORD && find /uploads -type f -exec md5sum {} + | sort");
    }

    /** Deletes the namespace and the volume's data, and leaves an empty volume for the next PVC. */
    void destroy() throws IOException, InterruptedException {
        node.run("kubectl delete namespace shop && kubectl delete persistentvolume uploads-1 && rm -r "
                + quote(node.directory().resolve("uploads-1")));
        node.provisionVolume("uploads-2");
    }

    /** Runs a script in its pod. */
    String exec(String script) throws IOException, InterruptedException {
        node.run("kubectl --namespace shop rollout status deployment/web --timeout 3m");
        return node.run("kubectl --namespace shop exec deployment/web -- sh -c " + quote(script));
    }
}
