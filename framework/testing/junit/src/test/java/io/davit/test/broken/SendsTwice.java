package io.davit.test.broken;

import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Reported;

/** Has an external call that is not idempotent. */
@Operator
class SendsTwice {

    private final Warehouse warehouse;

    SendsTwice(Warehouse warehouse) {
        this.warehouse = warehouse;
    }

    @External(keep = true)
    String sent(Order order) {
        return warehouse.send(order.getSpec().item());
    }

    @Reported
    Order.Status status(Order order, String sent) {
        return new Order.Status(sent);
    }
}
