package com.example.download;

import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Progress;
import io.davit.operator.Reported;
import io.davit.operator.Stalled;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.springframework.beans.factory.annotation.Value;

/** Downloads large files and reports their checksums. */
@Operator
class Downloads {

    private final HttpClient http = HttpClient.newBuilder().followRedirects(HttpClient.Redirect.NEVER).build();
    private final List<String> allowedHosts;

    Downloads(@Value("${downloads.allowed-hosts:downloads.example.com}") List<String> allowedHosts) {
        this.allowedHosts = allowedHosts;
    }

    @External(keep = true)
    Download.Status read(Download download, Progress<Download.Status> progress) throws Exception {
        var digest = MessageDigest.getInstance("SHA-256");
        long bytes = 0;
        try (InputStream file = open(download.getSpec().url())) {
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

    /** A tenant chooses the URL, and must not reach the operator's files or the services in its network. */
    private InputStream open(String url) throws IOException, InterruptedException {
        URI uri = URI.create(url);
        if (!url.matches("https?://.*") || !allowedHosts.contains(uri.getHost())) {
            throw new Stalled("ForbiddenUrl", "spec.url must be an HTTP URL on one of " + allowedHosts);
        }
        var response = http.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofInputStream());
        if (response.statusCode() != 200) {
            response.body().close();
            throw new IOException("the server responded with status " + response.statusCode());
        }
        return response.body();
    }
}
