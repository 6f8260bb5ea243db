package io.davit.repository.run;

import io.davit.repository.crypto.DerivedKeys;
import java.util.HexFormat;

/** Names slots so that they can be listed by series, without revealing anything else to readers who lack the key. */
public final class RunSlotNames {

    private static final int SHORT_PSEUDONYM_BYTES = 8;
    private static final int LONG_PSEUDONYM_BYTES = 16;

    private final DerivedKeys derivedKeys;

    public RunSlotNames(DerivedKeys derivedKeys) {
        this.derivedKeys = derivedKeys;
    }

    /** Returns the slot prefix of all series with the same owner, which is the namespace before the slash. */
    public String ownerPrefix(String series) {
        int slash = series.indexOf('/');
        return derivedKeys.derivePseudonym(
                        "owner " + (slash < 0 ? series : series.substring(0, slash)), SHORT_PSEUDONYM_BYTES)
                + "-";
    }

    public String seriesPrefix(String series) {
        return ownerPrefix(series) + derivedKeys.derivePseudonym("series " + series, SHORT_PSEUDONYM_BYTES) + "-";
    }

    public String runPrefix(RunId run) {
        return seriesPrefix(run.series()) + derivedKeys.derivePseudonym("run " + run, LONG_PSEUDONYM_BYTES) + "-";
    }

    public RunSlot slotFor(RunId run, long writer) {
        return new RunSlot(runPrefix(run) + HexFormat.of().toHexDigits(writer));
    }
}
