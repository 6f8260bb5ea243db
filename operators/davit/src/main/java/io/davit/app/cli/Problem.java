package io.davit.app.cli;

import io.davit.admission.manifest.UnreadableManifestException;
import io.davit.apiserver.audit.AuditException;
import io.davit.apiserver.files.UnusableFileException;
import io.davit.app.client.ClientException;
import io.davit.bench.BenchException;
import io.davit.containers.linux.NodeException;
import io.davit.copies.BackupException;
import io.davit.etcd.member.EtcdException;
import io.davit.network.ConnectionException;
import io.davit.pki.PkiException;
import io.davit.registry.admission.UnknownPluginException;
import io.davit.repository.error.RepositoryException;
import io.davit.snapshot.DamagedException;
import io.davit.storage.StoreException;
import java.net.BindException;
import java.util.Locale;

/** What went wrong, told to somebody who did not write Davit. */
public class Problem extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public Problem(String message) {
        super(message);
    }

    public Problem(String message, Throwable cause) {
        super(message, cause);
    }

    /** The first cause that explains itself; failing that, the innermost one by name. */
    public static String describe(Throwable thrown) {
        Throwable innermost = thrown;
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (explainsItself(cause)) {
                return String.valueOf(cause.getMessage());
            }
            innermost = cause;
        }
        String name = innermost.getClass().getSimpleName();
        return "could not go on: " + name + (innermost.getMessage() == null ? "" : ": " + innermost.getMessage())
                + " (-v shows where)";
    }

    public static boolean explainsItself(Throwable thrown) {
        return thrown instanceof Problem
                || thrown instanceof StoreException
                || thrown instanceof PkiException
                || thrown instanceof UnusableFileException
                || thrown instanceof BenchException
                || thrown instanceof ClientException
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

    /** Whether an address to listen on is another machine's. */
    public static boolean isNoAddressOfOurs(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            String message = String.valueOf(cause.getMessage()).toLowerCase(Locale.ROOT);
            if (message.contains("assign requested address")) {
                return true;
            }
        }
        return false;
    }

    /** Whether somebody else listens on the port already. */
    public static boolean isPortInUse(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            boolean said = cause.getMessage() != null && cause.getMessage().contains("Address already in use");
            if (cause instanceof BindException || said) {
                return true;
            }
        }
        return false;
    }
}
