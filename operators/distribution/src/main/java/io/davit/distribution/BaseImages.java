package io.davit.distribution;

import com.google.cloud.tools.jib.api.JibContainerBuilder;
import io.davit.image.JavaBaseImage;
import java.io.IOException;

/** What the bundled images of one architecture are built on. */
sealed interface BaseImages permits DebianBaseImages, PulledBaseImages {

    int JAVA_VERSION = 25;

    /** Returns the base of the operators. */
    JavaBaseImage javaBaseImage();

    /** Starts an image with the same Java runtime, glibc and a shell. */
    JibContainerBuilder controlPlaneBuilder() throws IOException;

    /** Starts an image with a shell, restic, GNU tar, coreutils and findutils. */
    JibContainerBuilder dataMoverBuilder() throws IOException;
}
