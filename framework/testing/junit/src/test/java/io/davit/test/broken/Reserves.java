package io.davit.test.broken;

import io.davit.operator.Cleanup;
import io.davit.operator.External;
import io.davit.operator.Operator;

/** Is correct: both of its external calls are idempotent. */
@Operator
class Reserves {

    private final Warehouse warehouse;

    Reserves(Warehouse warehouse) {
        this.warehouse = warehouse;
    }

    @External
    void reserve(Order order) {
        warehouse.reserve(order.name());
    }

    @Cleanup
    void release(Order order) {
        warehouse.release(order.name());
    }
}
