package io.davit.repository.run;

import io.davit.repository.crypto.DerivedKeys;
import java.util.HexFormat;

/** Names slots so that they can be listed by series, without revealing anything else to readers who lack the key. */
public final class RunSlotNames {

    private static final int SHORT_LENGTH = 8;
    private static final int LONG_LENGTH = 16;

    private final DerivedKeys derivedKeys;

    public RunSlotNames(DerivedKeys derivedKeys) {
        this.derivedKeys = derivedKeys;
    }

    /** Returns the slot prefix of all series with the same owner, which is the namespace before the slash. */
    public String ownerPrefix(String series) {
        int slash = series.indexOf('/');
        return derivedKeys.pseudonym("owner " + (slash < 0 ? series : series.substring(0, slash)), SHORT_LENGTH) + "-";
    }

    public String seriesPrefix(String series) {
        return ownerPrefix(series) + derivedKeys.pseudonym("series " + series, SHORT_LENGTH) + "-";
    }

    public String runPrefix(RunId run) {
        return seriesPrefix(run.series()) + derivedKeys.pseudonym("run " + run, LONG_LENGTH) + "-";
    }

    public RunSlot slotFor(RunId run, long writer) {
        return new RunSlot(runPrefix(run) + HexFormat.of().toHexDigits(writer));
    }
}
