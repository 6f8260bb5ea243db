package io.davit.repository.blobstore;

import static io.davit.repository.blobstore.ObjectStoreErrors.findCause;

import com.google.api.client.googleapis.json.GoogleJsonResponseException;
import com.google.api.client.http.AbstractInputStreamContent;
import com.google.api.client.http.HttpResponseException;
import com.google.api.client.http.HttpTransport;
import com.google.api.services.storage.Storage;
import com.google.api.services.storage.model.Objects;
import com.google.api.services.storage.model.StorageObject;
import com.google.auth.Retryable;
import io.davit.model.json.Json;
import io.davit.repository.blobstore.GcsClients.TokenException;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.net.UnknownHostException;
import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * A blob store in a bucket of Google Cloud Storage. Each file is an object that one conditional request creates.
 *
 * @see <a href="https://cloud.google.com/storage/docs/request-preconditions">Request preconditions</a>
 */
public final class GcsBlobStore implements BlobStore {

    private final GcsBucket bucket;
    private final String folder;
    private final Storage.Objects objects;

    private interface Request<T> {
        T send() throws IOException;
    }

    /** @throws IllegalArgumentException if the settings are invalid */
    public GcsBlobStore(GcsBucket bucket) {
        this(bucket, GcsClients.createTransport(bucket), RequestLimits.MAX_ATTEMPTS);
    }

    /** @param maxAttempts the maximum number of attempts per request, with backoff between them */
    GcsBlobStore(GcsBucket bucket, HttpTransport transport, int maxAttempts) {
        this.bucket = bucket;
        this.folder = RepositoryPrefixes.toFolder(bucket.prefix());
        this.objects = GcsClients.create(bucket, transport, maxAttempts).objects();
    }

    @Override
    public boolean create(String name, byte[] content) {
        return create(name, BlobContent.of(content));
    }

    @Override
    public boolean create(String name, BlobContent content) {
        return execute("write", name, () -> upload(name, content)) || content.matchesStoredBlob(this, name);
    }

    @Override
    public byte[] readAllBytes(String name) {
        return execute("read", name, () -> {
            try (InputStream content = objects.get(bucket.name(), folder + name).executeMediaAsInputStream()) {
                return content.readAllBytes();
            }
        });
    }

    @Override
    public byte[] read(String name, long from, int length) {
        return execute("read", name, () -> {
            try (InputStream content = getRange(name, from, length)) {
                return content.readNBytes(length);
            }
        });
    }

    @Override
    public InputStream open(String name, long from, int length) {
        return new RangeInputStream(
                this, name, from, length, execute("read", name, () -> getRange(name, from, length)));
    }

    private InputStream getRange(String name, long from, int length) throws IOException {
        Storage.Objects.Get get = objects.get(bucket.name(), folder + name);
        get.getRequestHeaders().setRange("bytes=" + from + "-" + (from + length - 1));
        try {
            // The media downloader would replace the range.
            return get.set("alt", "media").executeAsInputStream();
        } catch (HttpResponseException e) {
            if (e.getStatusCode() == 416) {
                return InputStream.nullInputStream();
            }
            throw e;
        }
    }

    @Override
    public List<BlobInfo> list(String prefix) {
        return execute("list", prefix, () -> {
            Storage.Objects.List list =
                    objects.list(bucket.name()).setPrefix(folder + prefix).setFields("items(name,size),nextPageToken");
            List<BlobInfo> files = new ArrayList<>();
            do {
                Objects page = list.execute();
                for (StorageObject object : page.getItems() == null ? List.<StorageObject>of() : page.getItems()) {
                    // The Cloud console creates an empty object for each folder.
                    if (!object.getName().endsWith("/")) {
                        files.add(new BlobInfo(
                                object.getName().substring(folder.length()),
                                object.getSize().longValue()));
                    }
                }
                list.setPageToken(page.getNextPageToken());
            } while (list.getPageToken() != null);
            return files;
        });
    }

    @Override
    public void delete(String name) {
        execute("delete", name, () -> {
            try {
                objects.delete(bucket.name(), folder + name).execute();
                return true;
            } catch (HttpResponseException e) {
                if (e.getStatusCode() == 404 && !isBucketMissing(e)) {
                    return false;
                }
                throw e;
            }
        });
    }

    @Override
    public int concurrency() {
        return RequestLimits.CONCURRENCY;
    }

    @Override
    public String toString() {
        return bucket.toString();
    }

    /** @return false if the object exists */
    private boolean upload(String name, BlobContent content) throws IOException {
        StorageObject metadata = new StorageObject()
                .setName(folder + name)
                .setMd5Hash(Base64.getEncoder().encodeToString(content.md5()));
        Storage.Objects.Insert insert =
                objects.insert(bucket.name(), metadata, toMediaContent(content)).setIfGenerationMatch(0L);
        insert.setDisableGZipContent(true);
        insert.getMediaHttpUploader().setDirectUploadEnabled(true);
        try {
            insert.execute();
            return true;
        } catch (HttpResponseException e) {
            if (e.getStatusCode() == 412 && !errorReason(e).equals("orgPolicyConstraintFailed")) {
                return false;
            }
            throw e;
        }
    }

    private static AbstractInputStreamContent toMediaContent(BlobContent content) {
        return new AbstractInputStreamContent("application/octet-stream") {
            @Override
            public InputStream getInputStream() {
                return content.open();
            }

            @Override
            public long getLength() {
                return content.size();
            }

            @Override
            public boolean retrySupported() {
                return true;
            }
        };
    }

    private <T> T execute(String verb, String name, Request<T> request) {
        ObjectStoreErrors errors = new ObjectStoreErrors(toString(), verb, name);
        try {
            return request.send();
        } catch (TokenException e) {
            throw translateTokenException(errors, e);
        } catch (HttpResponseException e) {
            if (e.getStatusCode() != 404) {
                throw errors.fromResponse(e.getStatusCode(), errorReason(e));
            }
            throw verb.equals("read") && !isBucketMissing(e)
                    ? errors.missingFile()
                    : ObjectStoreErrors.missingBucket("bucket " + bucket.name());
        } catch (IOException | IllegalArgumentException e) {
            // The library reports a response that is not JSON as an IllegalArgumentException.
            throw errors.unreachable(ObjectStoreErrors.describe(e));
        }
    }

    private RepositoryException translateTokenException(ObjectStoreErrors errors, TokenException thrown) {
        boolean rejected = findCause(thrown, Retryable.class)
                .filter(each -> !each.isRetryable())
                .isPresent();
        Optional<HttpResponseException> response = findCause(thrown, HttpResponseException.class);
        if (response.isPresent()) {
            // Only OAuth's fields are shown, because the user may have chosen the server.
            JsonNode body = parseBody(response.get());
            int status = response.get().getStatusCode();
            String detail = "the token endpoint responded with %d %s %s"
                    .formatted(status, stringOrEmpty(body.path("error")), stringOrEmpty(body.path("error_description")))
                    .strip();
            return status == 429 || status >= 500
                    ? errors.newException(Reason.Unavailable, detail, "try again later")
                    : errors.tokenDenied(detail);
        }
        if (bucket.credentials() instanceof GcsCredentials.MetadataServer
                && findCause(thrown, UnknownHostException.class).isPresent()) {
            return errors.newException(
                    Reason.Denied,
                    "no credentials found",
                    "set spec.gcs.secretRef in the BackupLocation, or configure Application Default Credentials");
        }
        return rejected || findCause(thrown, FileSystemException.class).isPresent()
                ? errors.tokenDenied(String.valueOf(thrown.getMessage()))
                : errors.unreachable("cannot get an access token: " + ObjectStoreErrors.describe(thrown));
    }

    /** A missing bucket and a missing object have the same error code. */
    private static boolean isBucketMissing(HttpResponseException response) {
        return String.valueOf(response.getMessage()).contains("bucket does not exist");
    }

    private static String errorReason(HttpResponseException response) {
        return response instanceof GoogleJsonResponseException json
                        && json.getDetails() != null
                        && json.getDetails().getErrors() != null
                        && !json.getDetails().getErrors().isEmpty()
                ? String.valueOf(json.getDetails().getErrors().getFirst().getReason())
                : "";
    }

    private static JsonNode parseBody(HttpResponseException response) {
        try {
            return Json.parse(String.valueOf(response.getContent()));
        } catch (RuntimeException notJson) {
            return Json.object();
        }
    }

    private static String stringOrEmpty(JsonNode value) {
        return value.isString() ? value.asString() : "";
    }
}
