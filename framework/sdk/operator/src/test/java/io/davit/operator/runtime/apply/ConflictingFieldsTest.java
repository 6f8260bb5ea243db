package io.davit.operator.runtime.apply;

import io.davit.operator.runtime.reconcile.TestNamespace;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class ConflictingFieldsTest extends ConflictingFieldsTests {

    ConflictingFieldsTest() {
        super(new TestNamespace());
    }
}
