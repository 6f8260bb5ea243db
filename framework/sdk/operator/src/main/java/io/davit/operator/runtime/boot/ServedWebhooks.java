package io.davit.operator.runtime.boot;

/** A bean that tells which of this application's webhooks the API server calls over the network. */
public interface ServedWebhooks {

    /** What the API server needs the application for. */
    enum Use {
        NONE,
        ADMISSION,

        /** Also for reading resources, and perhaps for admission. */
        CONVERSION
    }

    Use use();
}
