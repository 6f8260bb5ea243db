package io.davit.apiserver.negotiation;

/** The negotiated format of a response. */
public record NegotiatedFormat(Encoding encoding, Transform transform, boolean pretty) {

    /** Returns whether this is compact JSON, the storage format. */
    public boolean matchesStorageFormat() {
        return encoding == Encoding.JSON && transform instanceof Transform.None && !pretty;
    }

    /** Returns the response's {@code Content-Type}. */
    public String contentType() {
        return encoding.mediaType();
    }

    /** The {@code Content-Type} of a watch. */
    public String watchContentType() {
        return encoding == Encoding.JSON ? contentType() : contentType() + ";stream=watch";
    }
}
