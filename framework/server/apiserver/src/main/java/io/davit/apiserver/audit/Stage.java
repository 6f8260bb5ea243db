package io.davit.apiserver.audit;

/** When an event is written. */
enum Stage {
    RECEIVED("RequestReceived"),
    /** Of requests that last as long as the client wants, such as watches. */
    STARTED("ResponseStarted"),
    COMPLETE("ResponseComplete"),
    /** Instead of {@link #COMPLETE}, when the server has failed in a way that nobody foresaw. */
    PANIC("Panic");

    private final String word;

    Stage(String word) {
        this.word = word;
    }

    /** As policies and events write it. */
    @Override
    public String toString() {
        return word;
    }
}
