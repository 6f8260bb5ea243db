package io.davit.repository.run;

import io.davit.repository.crypto.DerivedKeys;
import java.util.HexFormat;

/** Creates storage IDs that can be listed by series, without revealing anything else to readers who lack the key. */
public final class RunStorageIdFactory {

    private static final int SHORT_HASH_BYTES = 8;
    private static final int LONG_HASH_BYTES = 16;

    private final DerivedKeys derivedKeys;

    public RunStorageIdFactory(DerivedKeys derivedKeys) {
        this.derivedKeys = derivedKeys;
    }

    /** Returns the storage ID prefix of all series with the same owner, which is the namespace before the slash. */
    public String namespacePrefix(String series) {
        int slash = series.indexOf('/');
        return derivedKeys.obfuscateName("owner " + (slash < 0 ? series : series.substring(0, slash)), SHORT_HASH_BYTES)
                + "-";
    }

    public String seriesPrefix(String series) {
        return namespacePrefix(series) + derivedKeys.obfuscateName("series " + series, SHORT_HASH_BYTES) + "-";
    }

    public String runPrefix(RunId run) {
        return seriesPrefix(run.series()) + derivedKeys.obfuscateName("run " + run, LONG_HASH_BYTES) + "-";
    }

    public RunStorageId storageIdFor(RunId run, long writer) {
        return new RunStorageId(runPrefix(run) + HexFormat.of().toHexDigits(writer));
    }
}
