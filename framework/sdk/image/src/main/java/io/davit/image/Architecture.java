package io.davit.image;

import com.google.cloud.tools.jib.api.buildplan.Platform;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** The CPU architecture of a Linux image. */
public enum Architecture {
    AMD64,
    ARM64;

    /** Parses comma-separated platforms, such as {@code linux/amd64,linux/arm64}. */
    public static Set<Architecture> parse(String platforms) throws ImageBuildException {
        Set<Architecture> architectures = EnumSet.noneOf(Architecture.class);
        for (String platform : platforms.split(",", -1)) {
            architectures.add(
                    switch (platform.strip()) {
                        case "linux/amd64" -> AMD64;
                        case "linux/arm64", "linux/arm64/v8" -> ARM64;
                        default ->
                            throw new ImageBuildException(
                                    "davit.platforms: unsupported platform \"%s\"; use linux/amd64, linux/arm64 or both"
                                            .formatted(platform));
                    });
        }
        return architectures;
    }

    public static Architecture ofHost() {
        return System.getProperty("os.arch").equals("aarch64") ? ARM64 : AMD64;
    }

    public Platform platform() {
        return new Platform(toString(), "linux");
    }

    /** Returns the name in an image index. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
