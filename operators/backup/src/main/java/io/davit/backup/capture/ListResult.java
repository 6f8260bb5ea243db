package io.davit.backup.capture;

import io.davit.backup.content.ObjectPage;
import io.davit.backup.content.SpooledList;

/** The result of a list request. */
record ListResult(ListRequest request, SpooledList list) {

    /** Returns the resource version of the list. */
    String revision() {
        return list.revision();
    }

    void forEachObject(ObjectPage.Visitor visitor) {
        list.forEach(visitor);
    }
}
