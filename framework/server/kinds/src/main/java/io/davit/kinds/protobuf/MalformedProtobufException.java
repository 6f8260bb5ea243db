package io.davit.kinds.protobuf;

/** Thrown if bytes are not a valid protobuf message of the expected type. */
final class MalformedProtobufException extends Exception {

    private static final long serialVersionUID = 1L;

    static final String UNEXPECTED_EOF_MESSAGE = "unexpected EOF";

    MalformedProtobufException(String message) {
        super(message, null, false, false);
    }

    String message() {
        String message = getMessage();
        return message == null ? UNEXPECTED_EOF_MESSAGE : message;
    }
}
