package io.davit.admin.history;

import java.util.function.Consumer;

/** Renders a stream of revisions. */
interface Report extends Consumer<Revision> {

    /**
     * @param complete false if older revisions have been compacted
     */
    void finish(boolean complete);
}
