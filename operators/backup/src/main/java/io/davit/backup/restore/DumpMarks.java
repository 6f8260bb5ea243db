package io.davit.backup.restore;

import io.davit.backup.content.DataPath;
import io.davit.locations.Disruptions;
import io.davit.locations.FailureCause;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Records how far the restore of a dump has come, in a Lease beside its database. A database need not have a PVC, and
 * its operator may replace its workload. Leases are not backed up, and are deleted with their namespace.
 */
public final class DumpMarks {

    private static final String STATE_LABEL = "davit.io/dump-state";
    private static final String DUMP_ANNOTATION = "davit.io/dump";

    enum State {
        /** A restore has created the database, which is still empty. */
        Awaited,
        /** The restore command has begun, so the database may hold a part of the dump. */
        Started,
        Done,
        /** The database keeps what it has. */
        Skipped
    }

    /**
     * @param dump with the namespace that it is restored into
     * @param restoreUid the Restore that has recorded the state
     */
    record Mark(DataPath dump, State state, String restoreUid) {

        boolean isPending() {
            return state == State.Awaited || state == State.Started;
        }
    }

    private final ClusterClient api;
    private final String restoreUid;
    private final boolean optional;
    private final Consumer<String> warnings;

    /** @param optional whether a denied request is only a warning, because the role of a CLI user may not cover Leases */
    DumpMarks(ClusterClient api, String restoreUid, boolean optional, Consumer<String> warnings) {
        this.optional = optional;
        this.api = api;
        this.restoreUid = restoreUid;
        this.warnings = warnings;
    }

    /** Returns whether a restore has left the database without its dump. */
    public static boolean isPending(ClusterClient api, DataPath dump) {
        return read(api, dump).filter(Mark::isPending).isPresent();
    }

    Optional<Mark> find(DataPath dump) {
        return unlessForbidden(dump.namespace(), () -> read(api, dump), Optional.empty());
    }

    /** Returns the dumps, of any Backup, that the databases of a namespace lack. */
    List<DataPath> pendingIn(String namespace) {
        String url = "/apis/coordination.k8s.io/v1/namespaces/%s/leases?labelSelector=%s"
                .formatted(namespace, URLEncoder.encode(STATE_LABEL, StandardCharsets.UTF_8));
        return unlessForbidden(namespace, () -> api.list(url, Lease.class), List.<Lease>of()).stream()
                .flatMap(lease -> parse(lease).stream())
                .filter(Mark::isPending)
                .map(Mark::dump)
                .toList();
    }

    boolean isOwn(Mark mark) {
        return mark.restoreUid().equals(restoreUid);
    }

    void record(DataPath dump, State state) {
        Disruptions.retry(() -> unlessForbidden(dump.namespace(), () -> write(dump, state), new Lease()));
    }

    private Lease write(DataPath dump, State state) {
        Optional<Lease> existing = api.get(Lease.class, dump.namespace(), leaseName(dump));
        Lease desired = existing.orElseGet(Lease::new)
                .edit()
                .editOrNewMetadata()
                .withNamespace(dump.namespace())
                .withName(leaseName(dump))
                .addToLabels(STATE_LABEL, state.name())
                .addToAnnotations(DUMP_ANNOTATION, dump.name())
                .endMetadata()
                .withNewSpec()
                .withHolderIdentity(restoreUid)
                .endSpec()
                .build();
        return existing.isPresent() ? api.update(desired) : api.create(desired);
    }

    /** The name of a dump need not be valid for an object. */
    static String leaseName(DataPath dump) {
        return "davit-dump-" + UUID.nameUUIDFromBytes(dump.name().getBytes(StandardCharsets.UTF_8));
    }

    private static Optional<Mark> read(ClusterClient api, DataPath dump) {
        return api.get(Lease.class, dump.namespace(), leaseName(dump)).flatMap(DumpMarks::parse);
    }

    /** A state that this release does not know counts as unfinished. */
    private static Optional<Mark> parse(Lease lease) {
        ObjectMeta metadata = lease.getMetadata();
        State state = Stream.of(State.values())
                .filter(each -> each.name().equals(metadata.getLabels().get(STATE_LABEL)))
                .findFirst()
                .orElse(State.Started);
        String holder =
                lease.getSpec() == null ? "" : Objects.toString(lease.getSpec().getHolderIdentity(), "");
        return Optional.ofNullable(metadata.getAnnotations().get(DUMP_ANNOTATION))
                .map(name ->
                        new Mark(new DataPath(DataPath.COMMANDS_KIND, metadata.getNamespace(), name), state, holder));
    }

    private <T> T unlessForbidden(String namespace, Supplier<T> request, T fallback) {
        try {
            return request.get();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN || !optional) {
                throw e;
            }
            warnings.accept("cannot track which databases in namespace %s lack their dumps: %s"
                    .formatted(namespace, FailureCause.describe(e)));
            return fallback;
        }
    }
}
