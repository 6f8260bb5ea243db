package io.davit.locations.command;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import java.io.IOException;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Asks a helper pod how much can be written to a volume. */
public final class DiskSpace {

    /** Runs a script in a directory of the volume, and returns its output. */
    public interface Shell {
        String run(String script) throws IOException;
    }

    private static final Pattern AVAILABLE = Pattern.compile("\\s([0-9]{1,15})\\s+[0-9]+%\\s");
    private static final Pattern USED = Pattern.compile("^([0-9]{1,15})\\s");

    private DiskSpace() {}

    /**
     * Returns how many bytes would be lacking if a directory's content were replaced.
     *
     * @param directory a path that needs no quoting
     * @param pvc supplies the capacity if the image has no {@code df}
     */
    public static long shortfall(Shell shell, String directory, long requiredBytes, Supplier<PersistentVolumeClaim> pvc)
            throws IOException {
        Matcher available = AVAILABLE.matcher(shell.run("df -Pk . 2> /dev/null || true"));
        if (!available.find()) {
            return Math.max(0, requiredBytes - declaredCapacity(pvc.get()));
        }
        long lacking = requiredBytes - Long.parseLong(available.group(1)) * 1024;
        if (lacking <= 0) {
            return 0;
        }
        // The used space that df reports may belong to other volumes on the same file system.
        Matcher used = USED.matcher(shell.run("du -skx " + directory + " 2> /dev/null || true"));
        return Math.max(0, lacking - (used.find() ? Long.parseLong(used.group(1)) * 1024 : 0));
    }

    private static long declaredCapacity(PersistentVolumeClaim pvc) {
        Map<String, Quantity> declared =
                pvc.getStatus() == null || pvc.getStatus().getCapacity().isEmpty()
                        ? pvc.getSpec().getResources().getRequests()
                        : pvc.getStatus().getCapacity();
        return declared.getOrDefault("storage", new Quantity("0"))
                .getNumericalAmount()
                .longValue();
    }
}
