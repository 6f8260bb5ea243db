package io.davit.backup.capture;

import io.davit.backup.content.ObjectPage;
import io.davit.backup.content.SpooledList;

/** A list that was read. */
record Listed(ListPart part, SpooledList list) {

    /** The revision that its objects are from. */
    String revision() {
        return list.revision();
    }

    void objects(ObjectPage.Visitor visitor) {
        list.forEach(visitor);
    }
}
