package io.davit.app.cli;

import io.davit.admin.client.ClientException;
import io.davit.admin.membership.ClusterException;
import io.davit.admin.snapshot.SnapshotException;
import io.davit.admission.manifest.UnreadableManifestException;
import io.davit.apiserver.audit.AuditException;
import io.davit.apiserver.files.UnusableFileException;
import io.davit.bench.BenchException;
import io.davit.cri.linux.NodeException;
import io.davit.etcd.member.EtcdException;
import io.davit.etcdfile.DamagedException;
import io.davit.locations.BackupException;
import io.davit.network.ConnectionException;
import io.davit.pki.PkiException;
import io.davit.registry.admission.UnknownPluginException;
import io.davit.repository.error.RepositoryException;
import io.davit.storage.StoreException;
import java.net.BindException;
import java.util.Locale;

/** A command failure whose message is written for the end user. */
public class CommandException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public CommandException(String message) {
        super(message);
    }

    public CommandException(String message, Throwable cause) {
        super(message, cause);
    }

    /**
     * Returns the message of the first cause that is meant for users, or else the innermost cause's class name and
     * message.
     */
    public static String describe(Throwable thrown) {
        Throwable innermost = thrown;
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (hasUserMessage(cause)) {
                return String.valueOf(cause.getMessage());
            }
            innermost = cause;
        }
        String name = innermost.getClass().getSimpleName();
        return "unexpected error: " + name + (innermost.getMessage() == null ? "" : ": " + innermost.getMessage())
                + " (use -v for the stack trace)";
    }

    public static boolean hasUserMessage(Throwable thrown) {
        return thrown instanceof CommandException
                || thrown instanceof StoreException
                || thrown instanceof PkiException
                || thrown instanceof UnusableFileException
                || thrown instanceof BenchException
                || thrown instanceof ClientException
                || thrown instanceof ClusterException
                || thrown instanceof SnapshotException
                || thrown instanceof NodeException
                || thrown instanceof DamagedException
                || thrown instanceof UnknownPluginException
                || thrown instanceof ConnectionException
                || thrown instanceof AuditException
                || thrown instanceof RepositoryException
                || thrown instanceof BackupException
                || thrown instanceof EtcdException
                || thrown instanceof UnreadableManifestException;
    }

    /** Returns whether binding failed because the address does not belong to this machine. */
    public static boolean isAddressNotAvailable(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            String message = String.valueOf(cause.getMessage()).toLowerCase(Locale.ROOT);
            if (message.contains("assign requested address")) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether binding failed because the port is in use. */
    public static boolean isPortInUse(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            boolean mentioned = cause.getMessage() != null && cause.getMessage().contains("Address already in use");
            if (cause instanceof BindException || mentioned) {
                return true;
            }
        }
        return false;
    }
}
