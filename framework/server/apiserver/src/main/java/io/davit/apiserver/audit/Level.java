package io.davit.apiserver.audit;

/** How much is written down of a request; each level has all that those before it have. */
enum Level {
    NONE("None"),
    METADATA("Metadata"),
    REQUEST("Request"),
    REQUEST_RESPONSE("RequestResponse");

    private final String word;

    Level(String word) {
        this.word = word;
    }

    boolean includes(Level other) {
        return compareTo(other) >= 0;
    }

    /** As policies and events write it. */
    @Override
    public String toString() {
        return word;
    }
}
