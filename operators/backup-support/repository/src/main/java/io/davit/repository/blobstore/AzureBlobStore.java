package io.davit.repository.blobstore;

import static io.davit.repository.blobstore.ObjectStoreErrors.findCause;

import com.azure.core.exception.ClientAuthenticationException;
import com.azure.core.exception.HttpResponseException;
import com.azure.core.http.HttpHeaderName;
import com.azure.core.util.BinaryData;
import com.azure.core.util.Context;
import com.azure.storage.blob.BlobClient;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.models.BlobErrorCode;
import com.azure.storage.blob.models.BlobItem;
import com.azure.storage.blob.models.BlobListDetails;
import com.azure.storage.blob.models.BlobRange;
import com.azure.storage.blob.models.BlobRequestConditions;
import com.azure.storage.blob.models.BlobStorageException;
import com.azure.storage.blob.models.DeleteSnapshotsOptionType;
import com.azure.storage.blob.models.ListBlobsOptions;
import com.azure.storage.blob.options.BlockBlobSimpleUploadOptions;
import com.microsoft.aad.msal4j.MsalInteractionRequiredException;
import com.microsoft.aad.msal4j.MsalServiceException;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import java.io.ByteArrayOutputStream;
import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A blob store in a container of Azure Blob Storage. Each file is a block blob that one conditional request creates.
 *
 * @see <a href="https://learn.microsoft.com/rest/api/storageservices/put-blob">Put Blob</a>
 */
public final class AzureBlobStore implements BlobStore {

    private static final HttpHeaderName ERROR_CODE_HEADER = HttpHeaderName.fromString("x-ms-error-code");

    private final AzureContainer container;
    private final String folder;
    private final BlobContainerClient client;

    /** @throws IllegalArgumentException if the settings are invalid */
    public AzureBlobStore(AzureContainer container) {
        this(container, RequestLimits.MAX_ATTEMPTS);
    }

    /** @param maxAttempts the maximum number of attempts per request, with backoff between them */
    AzureBlobStore(AzureContainer container, int maxAttempts) {
        this.container = container;
        this.folder = RepositoryPrefixes.toFolder(container.prefix());
        this.client = AzureClients.create(container, maxAttempts);
    }

    @Override
    public boolean create(String name, byte[] content) {
        // The same content means that an attempt whose response was lost created the blob.
        return execute("write", name, () -> upload(name, content)) || Arrays.equals(readAllBytes(name), content);
    }

    @Override
    public byte[] readAllBytes(String name) {
        return execute("read", name, () -> download(name, null, new ByteArrayOutputStream()));
    }

    @Override
    public byte[] read(String name, long from, int length) {
        return execute("read", name, () -> {
            try {
                return download(name, new BlobRange(from, (long) length), new ByteArrayOutputStream(length));
            } catch (BlobStorageException e) {
                if (e.getStatusCode() == 416) {
                    return new byte[0];
                }
                throw e;
            }
        });
    }

    @Override
    public List<BlobInfo> list(String prefix) {
        ListBlobsOptions options = new ListBlobsOptions()
                .setPrefix(folder + prefix)
                .setDetails(new BlobListDetails().setRetrieveMetadata(true));
        return execute("list", prefix, () -> {
            List<BlobInfo> files = new ArrayList<>();
            for (BlobItem blob : client.listBlobs(options, null)) {
                if (!isDirectory(blob)) {
                    files.add(new BlobInfo(
                            blob.getName().substring(folder.length()),
                            blob.getProperties().getContentLength()));
                }
            }
            files.sort(Comparator.comparing(BlobInfo::name));
            return files;
        });
    }

    @Override
    public void delete(String name) {
        execute("delete", name, () -> {
            try {
                blobClient(name).deleteWithResponse(DeleteSnapshotsOptionType.INCLUDE, null, null, Context.NONE);
                return true;
            } catch (BlobStorageException e) {
                if (BlobErrorCode.BLOB_NOT_FOUND.equals(e.getErrorCode())) {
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
        return container.toString();
    }

    private BlobClient blobClient(String name) {
        return client.getBlobClient(folder + name);
    }

    /** An account with a hierarchical namespace lists its directories as empty blobs. */
    private static boolean isDirectory(BlobItem blob) {
        return blob.getMetadata() != null && "true".equals(blob.getMetadata().get("hdi_isfolder"));
    }

    /** @return false if the blob exists */
    private boolean upload(String name, byte[] content) {
        BlockBlobSimpleUploadOptions options = new BlockBlobSimpleUploadOptions(BinaryData.fromBytes(content))
                .setContentMd5(BlobContent.of(content).md5())
                .setRequestConditions(new BlobRequestConditions().setIfNoneMatch("*"));
        try {
            blobClient(name).getBlockBlobClient().uploadWithResponse(options, null, Context.NONE);
            return true;
        } catch (BlobStorageException e) {
            if (BlobErrorCode.BLOB_ALREADY_EXISTS.equals(e.getErrorCode())
                    || BlobErrorCode.CONDITION_NOT_MET.equals(e.getErrorCode())) {
                return false;
            }
            throw e;
        }
    }

    private byte[] download(String name, @Nullable BlobRange range, ByteArrayOutputStream content) {
        blobClient(name).downloadStreamWithResponse(content, range, null, null, false, null, Context.NONE);
        return content.toByteArray();
    }

    private <T> T execute(String verb, String name, Supplier<T> request) {
        try {
            return request.get();
        } catch (RuntimeException e) {
            throw translateException(new ObjectStoreErrors(toString(), verb, name), e);
        }
    }

    /** The SDK's exception is not kept as the cause, because it may quote a URL with a SAS token. */
    private RepositoryException translateException(ObjectStoreErrors errors, RuntimeException thrown) {
        Optional<MsalServiceException> entraId = findCause(thrown, MsalServiceException.class);
        if (entraId.isPresent()) {
            String message = String.valueOf(entraId.get().getMessage());
            return isAuthenticationRejected(entraId.get())
                    ? errors.tokenDenied(message)
                    : errors.newException(
                            Reason.Unavailable, "cannot get an access token: " + message, "try again later");
        }
        Optional<FileSystemException> unreadable = findCause(thrown, FileSystemException.class);
        if (unreadable.isPresent()) {
            return errors.tokenDenied("cannot read " + unreadable.get().getFile());
        }
        if (container.credentials() instanceof AzureCredentials.AzureCli
                && findCause(thrown, ClientAuthenticationException.class).isPresent()) {
            return errors.newException(
                    Reason.Denied,
                    "no credentials found (" + ObjectStoreErrors.describe(thrown) + ")",
                    "run az login, or set AZURE_STORAGE_KEY or AZURE_STORAGE_SAS_TOKEN");
        }
        if (thrown instanceof HttpResponseException rejected && rejected.getResponse() != null) {
            String code = rejected.getResponse().getHeaderValue(ERROR_CODE_HEADER);
            return switch (String.valueOf(code)) {
                case "BlobNotFound" -> errors.missingFile();
                case "ContainerNotFound" -> ObjectStoreErrors.missingBucket("container " + container.name());
                default -> errors.fromResponse(rejected.getResponse().getStatusCode(), code);
            };
        }
        return errors.unreachable(ObjectStoreErrors.describe(thrown).replaceAll("sig=[^&\\s]*", "sig=REDACTED"));
    }

    /** MSAL provides the status only for a well-formed OAuth error. */
    private static boolean isAuthenticationRejected(MsalServiceException response) {
        Integer status = response.statusCode();
        return response instanceof MsalInteractionRequiredException || (status != null && status < 429);
    }
}
