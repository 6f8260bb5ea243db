package io.davit.image;

import java.io.IOException;

/** A failure whose message tells the user what to correct. */
public final class ImageBuildException extends IOException {

    public ImageBuildException(String message) {
        super(message);
    }

    ImageBuildException(String message, Throwable cause) {
        super(message + ": " + cause.getMessage(), cause);
    }
}
