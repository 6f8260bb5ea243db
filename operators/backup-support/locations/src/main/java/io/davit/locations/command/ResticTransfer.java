package io.davit.locations.command;

import io.davit.locations.BackupException;
import io.davit.locations.ConnectionLostException;
import io.davit.repository.restic.ResticRepositoryView;
import io.davit.repository.restic.ResticServer;
import io.davit.repository.restic.ResticSession;
import io.davit.repository.restic.format.FormatException;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Tries restic for one volume, across restarts of its data mover, and remembers why the exec stream must be used instead. */
public final class ResticTransfer {

    /** A backup or a restore. */
    public interface Operation {
        Restic.Result run(Restic restic, ResticSession session) throws IOException, Restic.FallbackToTarException;
    }

    private final @Nullable ResticServer resticServer;
    private @Nullable String fallbackReason;

    public ResticTransfer(DataMover mover) {
        this.resticServer = mover.resticServer();
    }

    /**
     * Returns empty if the caller must use the exec stream.
     *
     * @param view called only if the image has restic
     * @throws ConnectionLostException if the caller must try again with a new data mover
     */
    public Optional<Restic.Result> attempt(
            Restic restic, Supplier<Optional<ResticRepositoryView>> view, Operation operation) throws IOException {
        if (resticServer == null || fallbackReason != null || !restic.isInstalled()) {
            return Optional.empty();
        }
        Optional<ResticRepositoryView> served = view.get();
        if (served.isEmpty()) {
            return Optional.empty();
        }
        try (ResticSession session = open(resticServer, served.get())) {
            restic.connect(session);
            return Optional.of(operation.run(restic, session));
        } catch (Restic.FallbackToTarException | FormatException e) {
            fallbackReason = e.getMessage();
            return Optional.empty();
        } catch (BackupException e) {
            if (!e.reason().equals(HelperPod.OOM_KILLED_REASON)) {
                throw e;
            }
            // With cgroup v2, the kernel kills the whole container.
            fallbackReason = Restic.OUT_OF_MEMORY_MESSAGE;
            throw new ConnectionLostException(fallbackReason, e);
        }
    }

    private static ResticSession open(ResticServer server, ResticRepositoryView view)
            throws Restic.FallbackToTarException {
        try {
            return server.openSession(view);
        } catch (IOException e) {
            throw new Restic.FallbackToTarException(e.getMessage() + ": set dataMover.port in the chart");
        }
    }

    /** Returns why the transfer fell back from restic, and the remedy. */
    public Optional<String> fallbackWarning() {
        return Optional.ofNullable(fallbackReason)
                .map(cause -> "all files were sent through the API server, because " + cause);
    }
}
