package io.davit.cri.pods;

/** Normalizes image references. */
public final class ImageName {

    private ImageName() {}

    /** Adds the default registry and tag: {@code nginx} becomes {@code docker.io/library/nginx:latest}. */
    public static String qualified(String name) {
        int slash = name.indexOf('/');
        String first = slash < 0 ? "" : name.substring(0, slash);
        String full =
                first.contains(".") || first.contains(":") || first.equals("localhost") ? name : "docker.io/" + name;
        if (full.startsWith("docker.io/") && full.indexOf('/', "docker.io/".length()) < 0) {
            full = full.replaceFirst("/", "/library/");
        }
        return full.substring(full.lastIndexOf('/')).contains(":") ? full : full + ":latest";
    }
}
