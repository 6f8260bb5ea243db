package io.davit.backup.content;

import io.davit.backup.content.ObjectPage.ListMetadata;
import io.davit.operator.client.ApiResource;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.crypto.Spool;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The objects of a list, streamed from the API server into a {@link Spool}. They can then be processed at any pace,
 * unaffected by request timeouts and the expiry of continue tokens.
 */
public final class SpooledList {

    private static final int PAGE_SIZE = 500;

    /**
     * The page size for resources whose objects are often large: a page must arrive within the API server's request
     * timeout.
     */
    private static final int SMALL_PAGE_SIZE = 100;

    private static final Set<String> LARGE_RESOURCES = Set.of("secrets", "configmaps", "customresourcedefinitions");

    /** Small objects are spooled together, so that they compress well. */
    private static final int BATCH_SIZE_BYTES = 256 << 10;

    private final ApiResource resource;
    private final List<Supplier<byte[]>> batches = new ArrayList<>();
    private String revision = "";

    private SpooledList(ApiResource resource) {
        this.resource = resource;
    }

    /**
     * Reads all pages.
     *
     * @param url turns the query parameters of a page into its URL
     * @param revisionQuery query parameters that select the revision; empty for the latest
     * @throws KubernetesClientException if a page cannot be read
     */
    public static SpooledList read(
            ClusterClient api, ApiResource resource, UnaryOperator<String> url, String revisionQuery, Spool spool) {
        SpooledList list = new SpooledList(resource);
        String limit = "limit=" + (LARGE_RESOURCES.contains(resource.plural()) ? SMALL_PAGE_SIZE : PAGE_SIZE);
        ByteArrayOutputStream batch = new ByteArrayOutputStream();
        String query = revisionQuery.isEmpty() ? limit : limit + "&" + revisionQuery;
        ListMetadata listMetadata;
        do {
            try (InputStream page = api.open(url.apply(query))) {
                listMetadata = ObjectPage.split(resource, page, (path, json) -> {
                    write(batch, path, json);
                    if (batch.size() >= BATCH_SIZE_BYTES) {
                        list.flush(batch, spool);
                    }
                });
            } catch (IOException e) {
                throw new KubernetesClientException(
                        "the list of %s cannot be read: %s".formatted(ObjectPath.resource(resource), e.getMessage()),
                        e);
            }
            query = limit + "&continue=" + URLEncoder.encode(listMetadata.continueToken(), StandardCharsets.UTF_8);
        } while (!listMetadata.continueToken().isEmpty());
        list.flush(batch, spool);
        list.revision = listMetadata.revision();
        return list;
    }

    private static void write(ByteArrayOutputStream batch, ObjectPath path, byte[] json) {
        try (DataOutputStream out = new DataOutputStream(batch)) {
            out.writeUTF(Objects.requireNonNullElse(path.namespace(), ""));
            out.writeUTF(path.name());
            out.writeInt(json.length);
            out.write(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void flush(ByteArrayOutputStream batch, Spool spool) {
        if (batch.size() > 0) {
            batches.add(spool.add(batch.toByteArray()));
            batch.reset();
        }
    }

    /** Returns the resource version of the list. */
    public String revision() {
        return revision;
    }

    /** Visits the objects in list order. The spool must still be open. */
    public void forEach(ObjectPage.Visitor visitor) {
        for (Supplier<byte[]> batch : batches) {
            try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(batch.get()))) {
                while (in.available() > 0) {
                    String namespace = in.readUTF();
                    ObjectPath path = ObjectPath.of(resource, namespace.isEmpty() ? null : namespace, in.readUTF());
                    byte[] json = new byte[in.readInt()];
                    in.readFully(json);
                    visitor.visit(path, json);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
