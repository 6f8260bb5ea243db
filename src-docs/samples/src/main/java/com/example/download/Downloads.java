package com.example.download;

import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Progress;
import io.davit.operator.Reported;
import java.io.InputStream;
import java.net.URI;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;

/** Downloads large files and reports their checksums. */
@Operator
class Downloads {

    @External(keep = true)
    Download.Status read(Download download, Progress<Download.Status> progress) throws Exception {
        var digest = MessageDigest.getInstance("SHA-256");
        long bytes = 0;
        try (InputStream file = URI.create(download.getSpec().url()).toURL().openStream()) {
            for (byte[] part = file.readNBytes(4096); part.length > 0; part = file.readNBytes(4096)) {
                digest.update(part);
                bytes += part.length;
                progress.report(new Download.Status(bytes, null));
            }
        }
        return new Download.Status(bytes, HexFormat.of().formatHex(digest.digest()));
    }

    @Reported
    Optional<Download.Status> status(Download download, Optional<Download.Status> read) {
        return read;
    }
}
