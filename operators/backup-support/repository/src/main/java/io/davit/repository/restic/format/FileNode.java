package io.davit.repository.restic.format;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.davit.repository.chunk.ContentHash;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** A file, directory, link or device in a tree. Its string fields are {@linkplain RawFileNames raw}. */
public final class FileNode {

    private static final int MAX_CHUNKS = 1 << 22;
    private static final int MAX_ATTRIBUTE_BYTES = 1 << 20;

    /** The bits of Go's {@code fs.FileMode}. */
    private static final long SETUID_BIT = 1 << 23;

    private static final long SETGID_BIT = 1 << 22;
    private static final long STICKY_BIT = 1 << 20;

    String rawPath = "";
    String linkTarget = "";
    String inode = "";
    long linkCount;
    long device;
    int[] chunkNumbers = {};
    int subtreeNumber = BlobIndex.ABSENT;
    final Map<String, String> attributes = new LinkedHashMap<>();

    private String type = "";
    private String modificationTime = "1970-01-01T00:00:00Z";
    private long mode;
    private long uid;
    private long gid;
    private long size;

    /**
     * Parses the current object.
     *
     * @param parent the path of its directory with a trailing slash, or empty
     */
    FileNode(JsonParser json, String parent, BlobIndex index) {
        String name = "";
        String fileSystem = "";
        for (String property; (property = JsonFiles.nextProperty(json)) != null; json.skipChildren()) {
            switch (property) {
                case "name" -> name = RawFileNames.unquote(json.getString());
                case "type" -> type = json.getString();
                case "mode" -> mode = json.getLongValue();
                case "mtime" -> modificationTime = json.getString();
                case "uid" -> uid = json.getLongValue();
                case "gid" -> gid = json.getLongValue();
                case "size" -> size = json.getLongValue();
                case "inode" -> inode = json.getNumberValue().toString();
                case "device_id" -> fileSystem = json.getNumberValue().toString();
                case "links" -> linkCount = json.getLongValue();
                case "device" -> device = json.getNumberValue().longValue();
                case "linktarget" -> linkTarget = RawFileNames.encodeUtf8(json.getString());
                case "linktarget_raw" -> linkTarget = readBase64(json);
                case "extended_attributes" -> readAttributes(json);
                case "content" -> readChunks(json, index);
                case "subtree" -> subtreeNumber = index.find(ContentHash.parse(json.getString()), true);
                default -> {}
            }
        }
        if (name.isEmpty() || name.equals(".") || name.equals("..") || name.contains("/") || name.contains("\0")) {
            throw new FormatException("a directory has an entry with an invalid name");
        }
        rawPath = parent + name;
        inode = fileSystem + ":" + inode;
    }

    private void readChunks(JsonParser json, BlobIndex index) {
        if (json.isExpectedStartArrayToken()) {
            IntStream.Builder numbers = IntStream.builder();
            for (int count = 0; json.nextToken() != JsonToken.END_ARRAY; count++) {
                if (count == MAX_CHUNKS) {
                    throw new FormatException("a file has more than " + MAX_CHUNKS + " chunks");
                }
                numbers.add(index.find(ContentHash.parse(json.getString()), false));
            }
            chunkNumbers = numbers.build().toArray();
        }
    }

    private void readAttributes(JsonParser json) {
        attributes.clear();
        if (json.isExpectedStartArrayToken()) {
            for (int bytes = 0; json.nextToken() == JsonToken.START_OBJECT; json.nextToken()) {
                String name = RawFileNames.encodeUtf8(
                        JsonFiles.seekToProperty(json, "name").getString());
                String value = readBase64(JsonFiles.seekToProperty(json, "value"));
                attributes.put(name, value);
                bytes += name.length() + value.length() + Long.SIZE;
                if (bytes > MAX_ATTRIBUTE_BYTES) {
                    throw new FormatException("the extended attributes of a file exceed 1 MiB");
                }
            }
        }
    }

    private static String readBase64(JsonParser json) {
        return json.hasToken(JsonToken.VALUE_NULL)
                ? ""
                : new String(Base64.getDecoder().decode(json.getString()), ISO_8859_1);
    }

    /** Returns the path below the volume's root directory, whose own path is empty. */
    public String path() {
        return RawFileNames.decodeUtf8(rawPath);
    }

    /** Returns {@code file}, {@code dir}, {@code symlink}, {@code dev}, {@code chardev} or {@code fifo}. */
    public String type() {
        return type;
    }

    public boolean isDirectory() {
        return type.equals("dir");
    }

    /** Returns the permission bits as {@code chmod} takes them. */
    public int mode() {
        return (int) (mode & 0777)
                | ((mode & SETUID_BIT) == 0 ? 0 : 04000)
                | ((mode & SETGID_BIT) == 0 ? 0 : 02000)
                | ((mode & STICKY_BIT) == 0 ? 0 : 01000);
    }

    public Instant modificationTime() {
        try {
            return Instant.parse(modificationTime);
        } catch (DateTimeException e) {
            throw new FormatException("a file has an invalid modification time", e);
        }
    }

    public long uid() {
        return uid;
    }

    public long gid() {
        return gid;
    }

    public long size() {
        return size;
    }

    public Set<String> attributeNames() {
        return attributes.keySet();
    }

    /** Returns the {@linkplain BlobIndex numbers} of a file's chunks, or that of a directory's tree. */
    public IntStream blobNumbers() {
        return isDirectory() ? IntStream.of(subtreeNumber) : IntStream.of(chunkNumbers);
    }
}
