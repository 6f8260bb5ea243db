package io.davit.containers.pods;

/** Names of images. */
public final class ImageName {

    private ImageName() {}

    /** With the registry and the tag that a short name stands for: {@code docker.io/library/nginx:latest} for {@code nginx}. */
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
