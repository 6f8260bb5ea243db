package io.davit.repository.run;

import io.davit.repository.crypto.Secrets;
import java.util.HexFormat;

/** Names slots so that they can be listed by series, without revealing anything else to readers who lack the key. */
public final class SlotNames {

    private static final int SHORT = 8;
    private static final int LONG = 16;

    private final Secrets secrets;

    public SlotNames(Secrets secrets) {
        this.secrets = secrets;
    }

    /** Returns the slot prefix of all series with the same owner, which is the namespace before the slash. */
    public String ofOwner(String series) {
        int slash = series.indexOf('/');
        return secrets.pseudonym("owner " + (slash < 0 ? series : series.substring(0, slash)), SHORT) + "-";
    }

    public String ofSeries(String series) {
        return ofOwner(series) + secrets.pseudonym("series " + series, SHORT) + "-";
    }

    public String of(RunId run) {
        return ofSeries(run.series()) + secrets.pseudonym("run " + run, LONG) + "-";
    }

    public Slot of(RunId run, long writer) {
        return new Slot(of(run) + HexFormat.of().toHexDigits(writer));
    }
}
