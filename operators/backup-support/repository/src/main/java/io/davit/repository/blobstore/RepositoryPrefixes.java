package io.davit.repository.blobstore;

/** The key prefixes by which a repository is recognized in a blob store. */
public final class RepositoryPrefixes {

    public static final String KEYS_PREFIX = "keys/";
    public static final String PACKS_PREFIX = "packs/";

    private RepositoryPrefixes() {}

    /** Returns a location's prefix as a folder, without leading and repeated slashes, which servers handle inconsistently. */
    static String toFolder(String prefix) {
        return (prefix + "/").replaceAll("/+", "/").replaceFirst("^/", "");
    }
}
